package planted;

import io.micronaut.context.ApplicationContext;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.server.cors.CrossOrigin;
import io.micronaut.runtime.Micronaut;
import java.util.Map;
import java.util.Scanner;

/** A Micronaut program with a controller. Lines on standard input start and stop a second one. */
@Controller("/PLANTED")
public class MicronautServer {

  /**
   * Starts the program.
   *
   * @param arguments {@code tool} to use Micronaut without a server; or a port, a key store and
   *     properties
   */
  public static void main(String[] arguments) {
    if (arguments[0].equals("tool")) {
      try (ApplicationContext context = ApplicationContext.run()) {
        System.out.println("The answer is " + context.getBean(MicronautServer.class).answer());
      }
      System.exit(0);
    }
    System.setProperty("planted.keys", arguments[1]);
    for (int i = 2; i < arguments.length; i++) {
      String[] property = arguments[i].split("=", 2);
      System.setProperty(property[0], property[1]);
    }
    serve("-micronaut.server.port=" + arguments[0]);
    System.out.println("MicronautServer is up");
    Scanner lines = new Scanner(System.in);
    while (lines.hasNextLine()) {
      lines.nextLine();
      ApplicationContext second =
          serve("-micronaut.server.port=-1", "-micronaut.server.cors.enabled=true");
      System.out.println("The second has started");
      lines.nextLine();
      second.close();
      System.out.println("The second has stopped");
    }
  }

  private static ApplicationContext serve(String... properties) {
    return Micronaut.build(properties)
        .mainClass(MicronautServer.class)
        .properties(Map.of("micronaut.server.host", "127.0.0.1"))
        .start();
  }

  @Get("/answer")
  String answer() {
    return "42";
  }

  /** Allows other sites without the server's setting for that. */
  @Controller("/PLANTED-shared")
  @Requires(property = "planted.shared")
  static class Shared {
    @CrossOrigin("https://example.com")
    @Get
    String answer() {
      return "42";
    }
  }
}
