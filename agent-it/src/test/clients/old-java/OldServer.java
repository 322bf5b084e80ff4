package planted;

import java.util.HashMap;
import java.util.Map;
import java.util.logging.FileHandler;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** A server in Java 7 that shows what an agent could do to it there. */
public class OldServer {

  private static final ThreadLocal<String> USER =
      new InheritableThreadLocal<String>() {
        @Override
        protected String childValue(String parent) {
          System.out.println("A thread has inherited " + parent);
          return parent;
        }
      };

  private static final OldServer SERVER = new OldServer();

  private final Map<String, String> users = new HashMap<>();

  /**
   * With {@code serve} or {@code guard}, it serves until its input ends. A second argument names a
   * log file.
   */
  public static void main(String[] arguments) throws Exception {
    if (arguments.length == 0) {
      System.out.println("No server");
      return;
    } else if (arguments[0].equals("guard")) {
      System.setSecurityManager(new SecurityManager());
    }
    if (arguments.length > 1) {
      FileHandler log = new FileHandler(arguments[1], true);
      log.setFormatter(new SimpleFormatter());
      Logger.getLogger("").addHandler(log);
    }
    USER.set("PLANTED-user");
    SERVER.start();
    System.out.println("Serves " + USER.get());
    System.in.read();
  }

  private void start() {
    for (int i = 0; i < 1000; i++) {
      logIn();
    }
  }

  private void logIn() {
    users.put("PLANTED-user", "PLANTED-password");
  }
}
