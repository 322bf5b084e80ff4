package planted;

import java.net.InetSocketAddress;
import org.eclipse.jetty.server.Server;

/** The smallest program with Jetty 9. */
public final class JettyServer {

  private JettyServer() {}

  public static void main(String[] arguments) throws Exception {
    new Server(new InetSocketAddress("127.0.0.1", 0)).start();
  }
}
