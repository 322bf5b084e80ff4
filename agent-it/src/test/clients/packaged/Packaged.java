import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** A server that uses the logging frameworks that its arguments name. It compiles for Java 8. */
public class Packaged {
  public static void main(String[] uses) throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    for (String use : uses) {
      if (use.equals("slf4j")) {
        org.slf4j.LoggerFactory.getLogger("server").info("starts");
      } else if (use.equals("log4j2")) {
        org.apache.logging.log4j.LogManager.getLogger("server").info("starts");
      } else if (use.equals("log4j1")) {
        org.apache.log4j.Logger.getLogger("server").info("starts");
      } else if (use.equals("jul")) {
        java.util.logging.Logger.getLogger("server").info("starts");
      } else if (use.equals("jetty")) {
        new org.eclipse.jetty.server.Server(new InetSocketAddress(loopback, 0)).start();
      }
    }
    try (ServerSocket socket = new ServerSocket(0, 1, loopback)) {
      socket.setSoTimeout(300_000);
      socket.accept();
    }
  }
}
