package planted;

import com.codahale.metrics.health.HealthCheck;
import io.dropwizard.core.Application;
import io.dropwizard.core.Configuration;
import io.dropwizard.core.setup.Environment;
import io.dropwizard.servlets.tasks.Task;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Scanner;

/**
 * A Dropwizard program with a task that adds health checks. Lines on standard input start and stop
 * a second one.
 */
public final class DropwizardServer extends Application<Configuration> {

  private static final String SECOND =
      "server: {type: simple, maxThreads: 30, connector: {type: http, bindHost: 127.0.0.1, port: 0}}";

  private Environment environment;

  /**
   * Starts the program.
   *
   * @param arguments a port for its administration, the next one being for the application, a key
   *     store, and optionally a configuration file that replaces the ports; or the arguments of
   *     Dropwizard's own tools
   */
  public static void main(String[] arguments) throws Exception {
    if (!arguments[0].matches("\\d+")) {
      new DropwizardServer().run(arguments);
      return;
    }
    if (arguments.length > 2) {
      new DropwizardServer().run("server", arguments[2]);
    } else {
      int port = Integer.parseInt(arguments[0]);
      listen("dw.server.adminConnectors[0].", port);
      listen("dw.server.applicationConnectors[0].", port + 1);
      new DropwizardServer().run("server");
      System.getProperties().keySet().removeIf(name -> name.toString().startsWith("dw."));
    }
    System.out.println("DropwizardServer is up");
    Scanner lines = new Scanner(System.in);
    while (lines.hasNextLine()) {
      lines.nextLine();
      DropwizardServer second = new DropwizardServer();
      second.run("server", Files.writeString(Path.of("second.yml"), SECOND).toString());
      System.out.println("The second has started");
      lines.nextLine();
      second.environment.getApplicationContext().getServer().stop();
      System.out.println("The second has stopped");
    }
  }

  private static void listen(String connector, int port) {
    System.setProperty(connector + "port", Integer.toString(port));
    System.setProperty(connector + "bindHost", "127.0.0.1");
  }

  @Override
  public void run(Configuration configuration, Environment environment) {
    this.environment = environment;
    environment
        .admin()
        .addTask(
            new Task("PLANTED") {
              @Override
              public void execute(Map<String, List<String>> parameters, PrintWriter output) {
                environment.healthChecks().register("PLANTED-check", healthy());
              }
            });
  }

  private static HealthCheck healthy() {
    return new HealthCheck() {
      @Override
      protected Result check() {
        return Result.healthy();
      }
    };
  }
}
