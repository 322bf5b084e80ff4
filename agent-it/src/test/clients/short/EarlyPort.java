import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Scanner;

/**
 * Opens a port for health checks. After a line on standard input, it runs the main class that its
 * argument names.
 */
public class EarlyPort {
  static ServerSocket health;

  public static void main(String[] args) throws Exception {
    health = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    new Scanner(System.in).nextLine();
    Class.forName(args[0]).getMethod("main", String[].class).invoke(null, (Object) new String[0]);
    health.accept();
  }
}
