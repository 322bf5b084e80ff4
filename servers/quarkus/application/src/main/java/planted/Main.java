package planted;

import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;

/** Runs as a server, as a program that waits or never returns, or as a tool that ends. */
@QuarkusMain
public class Main {

  public static void main(String... arguments) {
    switch (arguments.length == 0 ? "" : arguments[0]) {
      case "tool" -> Quarkus.run(Tool.class, arguments);
      case "waiting" -> Quarkus.run(Waiting.class, arguments);
      case "endless" -> Quarkus.run(Endless.class, arguments);
      default -> Quarkus.run(arguments);
    }
  }

  public static class Tool implements QuarkusApplication {
    @Override
    public int run(String... arguments) {
      System.out.println("The answer is 42");
      return 42;
    }
  }

  public static class Waiting implements QuarkusApplication {
    @Override
    public int run(String... arguments) {
      Quarkus.waitForExit();
      return 0;
    }
  }

  /** Such as a loop that polls a queue. */
  public static class Endless implements QuarkusApplication {
    @Override
    public int run(String... arguments) throws InterruptedException {
      Thread.sleep(Long.MAX_VALUE);
      return 0;
    }
  }
}
