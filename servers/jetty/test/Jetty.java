package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A Jetty from the distribution, with its own base directory. */
final class Jetty extends LoggedServer {

  private final Path base;
  private final String[] arguments;
  private String modules = "";
  private final int port = Ports.free(1).get(0);

  /**
   * A Jetty that deploys the applications in its base directory.
   *
   * @param arguments of the start program, {@code --exec} for a separate JVM
   */
  Jetty(Run run, Path directory, String... arguments) {
    super("jetty", run, directory, "oejs.Server:main: Started");
    this.base = directory.resolve("PLANTED-base");
    this.arguments = arguments;
  }

  /** Adds modules, separated by commas. */
  Jetty withModules(String names) {
    modules = names + ",";
    return this;
  }

  /** Makes Jetty 12 run an application with another edition of Jakarta EE, such as {@code ee8}. */
  Jetty withEdition(String edition, String application) throws IOException {
    Files.writeString(webapps().resolve(application + ".properties"), "environment=" + edition);
    return withModules(edition + "-deploy," + edition + "-jsp");
  }

  /** Adds the jars in a folder to its class path. */
  Jetty withLibraries(Path folder) throws IOException {
    var extensions = Files.createDirectories(base.resolve("lib/ext"));
    try (var jars = Files.list(folder)) {
      for (var jar : jars.toList()) {
        Files.copy(jar, extensions.resolve(jar.getFileName()));
      }
    }
    return this;
  }

  HttpUser user() {
    return new HttpUser("http://127.0.0.1:" + port);
  }

  /** Deploys an application, whether or not Jetty is running. */
  Jetty deploy(String name, WebArchive application) throws IOException {
    application.write(webapps().resolve(name + ".war"));
    return this;
  }

  void undeploy(String name) throws IOException {
    Files.delete(webapps().resolve(name + ".war"));
  }

  @Override
  public JavaCommand command() throws IOException {
    webapps();
    Files.createDirectories(base.resolve("sessions"));
    Files.createDirectories(base.resolve("lib/ext"));
    Files.writeString(
        Files.createDirectories(base.resolve("resources")).resolve("jetty-logging.properties"),
        // Without this, Jetty writes a record as one line, with | for its line ends.
        "org.eclipse.jetty.logging.appender.MESSAGE_ESCAPE=false\n");
    return start(new JavaCommand(base))
        .option("-Xmx256m")
        .argument("jetty.http.host=127.0.0.1", "jetty.http.port=" + port)
        .argument("jetty.deploy.scanInterval=1", "jetty.session.file.storeDir=sessions")
        .argument(arguments)
        // Comes last: everything after a module of an environment belongs to that environment.
        .argument("--module=server,http,resources,ext," + modules + deployment());
  }

  private JavaCommand start(JavaCommand command, String... arguments) throws IOException {
    return command.on(run().jdk()).jar(files().resolve("start.jar"), arguments);
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    command(); // writes the base directory
    return start(command, "jetty.base=" + base, "--module=http", line);
  }

  /** The modules that deploy web applications: since 12, each edition of Jakarta EE has its own. */
  private String deployment() {
    return List.of("9", "10", "11").contains(version().split("\\.", 2)[0])
        ? "deploy,jsp"
        : "ee10-deploy,ee10-jsp";
  }

  private Path webapps() throws IOException {
    return Files.createDirectories(base.resolve("webapps"));
  }

  /** The stock logging writes to standard error. */
  @Override
  public String log(JavaProcess process) {
    return process.err();
  }
}
