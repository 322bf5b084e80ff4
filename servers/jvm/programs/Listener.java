package planted;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.ServerSocketChannel;
import java.rmi.registry.LocateRegistry;

/** Listens in one of the JDK's ways, or only seems to, until it is ended. */
public final class Listener {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final InetSocketAddress ANY_PORT = new InetSocketAddress(LOOPBACK, 0);

  private static Object kept;

  private Listener() {}

  public static void main(String[] arguments) throws Exception {
    kept = listen(arguments[0]);
    System.out.println("It runs");
    Thread.sleep(Long.MAX_VALUE);
  }

  private static Object listen(String way) throws Exception {
    switch (way) {
      case "http":
        HttpServer server = HttpServer.create(ANY_PORT, 0);
        server.start();
        return server;
      case "socket":
        return new ServerSocket(0, 0, LOOPBACK);
      case "asynchronous":
        return AsynchronousServerSocketChannel.open().bind(ANY_PORT);
      case "closed":
        AutoCloseable[] all = {
          new ServerSocket(0, 0, LOOPBACK),
          ServerSocketChannel.open().bind(ANY_PORT),
          AsynchronousServerSocketChannel.open().bind(ANY_PORT)
        };
        for (AutoCloseable each : all) {
          each.close();
        }
        return all;
      case "rmi":
        return LocateRegistry.createRegistry(0, null, port -> new ServerSocket(port, 0, LOOPBACK));
      default:
        return null;
    }
  }
}
