package planted;

import java.util.Scanner;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;

/** A program with a Tomcat. Each line on standard input starts or stops a second one. */
public final class TwoTomcats {

  private TwoTomcats() {}

  public static void main(String[] arguments) throws Exception {
    start("PLANTED-first", 50);
    System.out.println("TwoTomcats is up");
    var lines = new Scanner(System.in);
    lines.nextLine();
    var second = start("PLANTED-second", 20);
    System.out.println("The second has started");
    lines.nextLine();
    second.stop();
    System.out.println("The second has stopped");
    Thread.currentThread().join();
  }

  private static Tomcat start(String name, int maxThreads) throws LifecycleException {
    var tomcat = new Tomcat();
    tomcat.setBaseDir(name);
    tomcat.getEngine().setName(name);
    tomcat.setPort(0);
    tomcat.getConnector().setProperty("address", "127.0.0.1");
    tomcat.getConnector().setProperty("maxThreads", Integer.toString(maxThreads));
    tomcat.start();
    return tomcat;
  }
}
