package planted;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.Security;
import javax.net.ssl.SSLContext;
import org.conscrypt.Conscrypt;

/** Installs Conscrypt as its documentation says, and listens on a port. */
public class ConscryptShop {

  public static void main(String[] arguments) throws Exception {
    Security.insertProviderAt(Conscrypt.newProvider(), 1);
    System.out.println("TLS comes from " + SSLContext.getInstance("TLS").getProvider().getName());
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      while (true) {
        listener.accept().close();
      }
    }
  }
}
