package dev.usagetelemetry.it.host;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A server with a class for each of its routes, and a profile that lists none of them. It calls
 * each once while it starts, and also a subclass that a customer has added.
 */
public record ManyRoutes(Path directory, int routes) {

  /** What it prints when it has started. */
  public static final String OPEN = "The shop is open";

  /** With it, the names of a thousand hooked classes do not fit into one constant. */
  private static final String PACKAGE = "com.example.shop.backend.controllers.generated.routes";

  public static final String MAIN_CLASS = PACKAGE + ".Shop";

  /** The subclass that a customer has added, in the folder {@code customer}. */
  public static final String CUSTOMERS_CLASS_FILE = PACKAGE.replace('.', '/') + "/Secret.class";

  private static final String PROFILE =
      """
      { "id": "shop", "product": "Shop",
        "capture": {
          "server": { "on": "exit of PACKAGE.Shop.started()", "means": "started" },
          "routes": { "on": "entry of methods with @Get in com.example", "keep": "count" },
          "commands": { "on": "entry of PACKAGE.Shop.run(..)", "take": "argument 1.class", "keep": "count" } },
        "message": {
          "routes": { "tally": "routes" },
          "commands": { "tally": "commands", "of": "subtypes of PACKAGE.Command" } } }
      """;

  private static final String SERVER =
      """
      package PACKAGE;
      @interface Get {}
      interface Command { void get(); }
      public class Shop {
        static void run(Command command) { command.get(); }
        static void started() {}
        public static void main(String[] arguments) throws Exception {
          for (var name : names(Integer.parseInt(arguments[0]))) {
            run((Command) Class.forName("PACKAGE." + name).getDeclaredConstructor().newInstance());
          }
          started();
          System.out.println("The shop is open");
          System.in.read();
        }
        static String[] names(int routes) {
          var names = new String[routes + 1];
          for (var i = 0; i < routes; i++) names[i] = "Route" + i;
          names[routes] = "Secret";
          return names;
        }
      }
      class Secret extends Route1 { public void get() {} }
      """;

  public static ManyRoutes build(Path directory, int routes) throws IOException {
    var shop = new ManyRoutes(directory, routes);
    var code = new StringBuilder(SERVER);
    for (var i = 0; i < routes; i++) {
      code.append(
          "class Route%s implements Command { @Get %s public void get() {} }%n"
              .formatted(i, i == 0 ? "@Deprecated" : ""));
    }
    var source =
        Files.writeString(
            directory.resolve("Shop.java"), code.toString().replace("PACKAGE", PACKAGE));
    new JavaCommand(directory)
        .program(
            Built.jdk().resolve("bin/javac"),
            "-J-XX:TieredStopAtLevel=1",
            "-d",
            shop.classes().toString(),
            source.toString())
        .succeed();
    var secret = CUSTOMERS_CLASS_FILE;
    Files.createDirectories(shop.ofTheCustomer().resolve(secret).getParent());
    Files.move(shop.classes().resolve(secret), shop.ofTheCustomer().resolve(secret));
    Files.writeString(shop.profile(), PROFILE.replace("PACKAGE", PACKAGE));
    return shop;
  }

  public Path classes() {
    return directory.resolve("classes");
  }

  public Path profile() {
    return directory.resolve("shop.json");
  }

  /** Writes the vendor's jar. */
  public Path brand() throws IOException {
    var jar = directory.resolve("shop-telemetry.jar");
    AgentTool.in(directory)
        .succeed("brand %s --profile %s --classpath %s", jar, profile(), classes());
    return jar;
  }

  /** The server ends with its standard input. */
  public JavaCommand command() {
    var classPath = classes() + File.pathSeparator + ofTheCustomer();
    return new JavaCommand(directory).main(classPath, MAIN_CLASS, Integer.toString(routes));
  }

  private Path ofTheCustomer() {
    return directory.resolve("customer");
  }
}
