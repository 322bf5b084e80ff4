import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;

/**
 * A server with the JDK's default log. Its two arguments list what it does in its first and in its
 * second start with the agent. The properties "creates" and "delay" give it a first start that
 * differs from later ones, and a slow start.
 */
public class Moody {
  private static final Logger LOG = Logger.getLogger("moody");
  private static volatile boolean isUp;

  void open() {
    LOG.info("serves");
  }

  public static void main(String[] arguments) throws Exception {
    var does = List.<String>of();
    var folder = Path.of(System.getProperty("folder"));
    if (String.valueOf(System.getenv("JAVA_TOOL_OPTIONS")).contains("-javaagent")) {
      var started = folder.resolve("started");
      does = List.of(arguments[Files.exists(started) ? 1 : 0].split(",", -1));
      Files.writeString(started, "");
    }
    if (does.contains("crash")) System.exit(3);
    if (does.contains("warn")) System.out.println("still catching up");
    if (does.contains("connect")) {
      new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(does.get(1))).close();
    }
    if (Boolean.getBoolean("creates") && folder.resolve("data").toFile().mkdir()) {
      System.out.println("Created empty database");
    }
    var atStop = does;
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(atStop)));
    Thread.sleep(1000L * Integer.getInteger("delay", 0));
    var server = new Moody();
    server.open();
    isUp = true;
    if (does.contains("corrupt")) System.out.println("FATAL cache corrupted");
    System.out.println(does.contains("degrade") ? "state DEGRADED" : "state READY");
    while (!does.contains("quit")
        || Path.of(System.getenv("USAGE_TELEMETRY_LEDGER")).toFile().length() == 0) {
      Thread.sleep(10);
    }
    // This is also the status after a request to stop.
    System.exit(143);
  }

  private static void stop(List<String> does) {
    if (!isUp && Integer.getInteger("delay") != null) {
      LockSupport.parkNanos(1_000_000_000L);
      Runtime.getRuntime().halt(5);
    }
    if (does.contains("lose")) System.out.println("ERROR records were lost");
    if (does.contains("race")) System.out.println("running the shutdown hook");
    if (does.contains("throw")) new IllegalStateException("cannot close").printStackTrace();
    if (does.contains("halt")) Runtime.getRuntime().halt(4);
  }
}
