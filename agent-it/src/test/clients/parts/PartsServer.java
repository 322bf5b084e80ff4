package parts;

import java.util.Arrays;
import java.util.List;
import java.util.logging.LogManager;

/** A server in Java 8 with optional parts, each of which prints a line when it is initialized. */
public class PartsServer {

  static boolean announce(String part) {
    System.out.println(part + " is initialized by " + Thread.currentThread().getName());
    return false;
  }

  static class Mailer {
    static final List<String> OUTBOX = Arrays.asList("first", "second");
    static final boolean QUIET = announce("Mailer");
  }

  static class Cache {
    static {
      announce("Cache");
    }

    static int size() {
      return 3;
    }
  }

  enum Mode {
    FAST;

    static {
      announce("Mode");
    }
  }

  public interface Pool {
    boolean SHARED = announce("Pool");
    String VERSION = "2.4.1";
    int LIMIT = 8;
    int IDLE = Integer.parseInt("4");

    int size();
  }

  /** The JDK creates this manager when somebody first uses its logging. */
  public static class Logging extends LogManager {
    static {
      announce("Logging");
    }
  }

  private static final PartsServer SERVER = new PartsServer();

  private final Pool pool =
      new Pool() {
        @Override
        public int size() {
          return 5;
        }
      };

  /** With {@code use}, it initializes all parts. With {@code load}, it only loads them. */
  public static void main(String[] arguments) throws Exception {
    System.setProperty("java.util.logging.manager", "parts.PartsServer$Logging");
    if (!arguments[0].equals("plain")) {
      boolean uses = arguments[0].equals("use");
      for (String part : Arrays.asList("Mailer", "Cache", "Mode", "Pool")) {
        Class.forName("parts.PartsServer$" + part, uses, PartsServer.class.getClassLoader());
      }
      if (uses) {
        java.util.logging.Logger.getLogger("parts").info("All parts are on");
      }
    }
    SERVER.start();
    System.in.read();
  }

  private void start() {}

  boolean isIn(Mode mode) {
    return true;
  }
}
