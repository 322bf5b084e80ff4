import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;

/** A server that needs some seconds to start, and then listens with UDP or with TCP. */
public class Beacon {
  static AutoCloseable socket;

  public static void main(String[] args) throws Exception {
    System.out.println("starting");
    Thread.sleep(Long.parseLong(args[0]) * 1000);
    new Beacon().start(args[1]);
    System.out.println("listening");
    Thread.sleep(600_000);
  }

  void start(String protocol) throws Exception {
    var address = InetAddress.getLoopbackAddress();
    socket =
        protocol.equals("udp") ? new DatagramSocket(0, address) : new ServerSocket(0, 1, address);
  }
}
