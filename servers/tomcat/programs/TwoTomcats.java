package planted;

import java.util.List;
import java.util.Scanner;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.apache.catalina.startup.Tomcat;

/**
 * A program with a Tomcat. Each line on standard input starts or stops a second one. The argument
 * {@code virtual} gives the first the JDK's executor of virtual threads.
 */
public final class TwoTomcats {

  private TwoTomcats() {}

  public static void main(String[] arguments) throws Exception {
    var first = create("PLANTED-first", 50);
    if (List.of(arguments).contains("virtual")) {
      // By reflection, since Java 17 compiles this program too.
      var executor = Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
      first.getConnector().getProtocolHandler().setExecutor((Executor) executor);
    }
    first.start();
    System.out.println("TwoTomcats is up");
    var lines = new Scanner(System.in);
    lines.nextLine();
    var second = create("PLANTED-second", 20);
    second.start();
    System.out.println("The second has started");
    lines.nextLine();
    second.stop();
    System.out.println("The second has stopped");
    Thread.currentThread().join();
  }

  private static Tomcat create(String name, int maxThreads) {
    var tomcat = new Tomcat();
    tomcat.setBaseDir(name);
    tomcat.getEngine().setName(name);
    tomcat.setPort(0);
    tomcat.getConnector().setProperty("address", "127.0.0.1");
    tomcat.getConnector().setProperty("maxThreads", Integer.toString(maxThreads));
    return tomcat;
  }
}
