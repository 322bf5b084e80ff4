package lasting;

import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.Scanner;

/**
 * A server whose main drops it and its options. Each line on standard input deploys an application,
 * undeploys it again, and prints whether its class loader was collected.
 */
public class Container {

  record Options(int workers) {}

  record Deployment(ClassLoader loader, List<String> routes) {}

  /** What an application consists of. */
  public static class Application {}

  private final List<String> queues = List.of("mail", "print");

  void configure(Options options) {}

  void start() {}

  static void deployed(Deployment deployment) {}

  private static void startOne() {
    var container = new Container();
    container.configure(new Options(8));
    container.start();
  }

  private static WeakReference<ClassLoader> deployOne() throws Exception {
    var classes = Container.class.getProtectionDomain().getCodeSource().getLocation();
    try (var loader = new URLClassLoader(new URL[] {classes}, null)) {
      loader.loadClass("lasting.Container$Application");
      deployed(new Deployment(loader, List.of("/")));
      return new WeakReference<>(loader);
    }
  }

  public static void main(String[] arguments) throws Exception {
    startOne();
    System.gc();
    for (var input = new Scanner(System.in); input.hasNextLine(); input.nextLine()) {
      var loader = deployOne();
      for (var collections = 0; collections < 20 && loader.get() != null; collections++) {
        System.gc();
      }
      System.out.println("The application is " + (loader.get() == null ? "collected" : "leaked"));
    }
  }
}
