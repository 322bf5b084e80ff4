import java.net.InetAddress;
import java.net.ServerSocket;

/** Has no package and no start method, and keeps no reference to its own object. */
public class Depot {
  int shelves = 12;

  public static void main(String[] args) throws Exception {
    new Depot();
    try (var port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      System.in.read();
    }
  }
}
