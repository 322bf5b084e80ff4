import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** A server without a package or a framework, which listens before it reads its settings. */
public class Kiosk {
  record Settings(int workers) {}

  static Settings settings;

  public static void main(String[] args) throws Exception {
    HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0).start();
    settings = new Settings(3);
  }
}
