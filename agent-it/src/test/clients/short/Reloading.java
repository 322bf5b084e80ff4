import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Scanner;

/**
 * Builds an engine and then its settings. After a line on standard input, it builds both again with
 * its statistics turned off, while its port stays open.
 */
public class Reloading {
  static Engine engine;
  static Options options;

  public static void main(String[] args) throws Exception {
    load(true);
    var port = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    new Scanner(System.in).nextLine();
    engine.stop();
    load(false);
    port.accept();
  }

  static void load(boolean statistics) {
    engine = new Engine();
    options = new Options(statistics);
  }
}

class Engine {
  void stop() {}
}

class Options {
  final boolean statistics;

  Options(boolean statistics) {
    this.statistics = statistics;
  }
}
