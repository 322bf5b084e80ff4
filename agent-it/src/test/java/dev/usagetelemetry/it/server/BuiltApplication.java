package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Applications;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** An application that the Maven plug-in of its framework has built, as one jar to start. */
final class BuiltApplication extends LoggedServer {

  private final Path jar;
  private final List<String> properties = new ArrayList<>();
  private final int port = Ports.free(1).get(0);
  private String mode = "";

  private BuiltApplication(String id, Run run, Path directory, String up, Path jar) {
    super(id, run, directory, up);
    this.jar = jar;
  }

  /** An application with REST, jobs and two data sources. */
  static BuiltApplication ofQuarkus(Run run, Path directory) throws IOException {
    var jar = quarkus(run.version()).resolve("quarkus-run.jar");
    var server = new BuiltApplication("quarkus", run, directory, "Installed features:", jar);
    return server
        .with("quarkus.http.host=127.0.0.1", "quarkus.http.port=" + server.port)
        // The first name counts up to 3.24, the second after that.
        .with("quarkus.log.file.enable=true", "quarkus.log.file.enabled=true");
  }

  /**
   * An application with REST, jobs and a data source.
   *
   * @param stack name of the starter that makes it a web application
   * @param webServer name of the starter that adds the web server
   */
  static BuiltApplication ofSpringBoot(Run run, Path directory, String stack, String webServer)
      throws IOException {
    return ofSpringBoot(run, directory, springBoot(run.version(), stack, webServer));
  }

  /** The application with Tomcat, which its build has processed ahead of time. */
  static BuiltApplication ofProcessedSpringBoot(Run run, Path directory) throws IOException {
    var properties = Map.of("boot.version", run.version(), "ahead.of.time", "processed");
    var jar = Applications.build("spring-boot", properties).resolve("application.jar");
    return ofSpringBoot(run, directory, jar).with("spring.aot.enabled=true");
  }

  private static BuiltApplication ofSpringBoot(Run run, Path directory, Path jar) {
    var server = new BuiltApplication("spring-boot", run, directory, "Started Application in", jar);
    return server.with("server.address=127.0.0.1", "server.port=" + server.port);
  }

  /** The folder of a Quarkus application. */
  static Path quarkus(String version) throws IOException {
    return Applications.build("quarkus", Map.of("quarkus.platform.version", version))
        .resolve("quarkus-app");
  }

  /** The jar of a Spring Boot application. */
  static Path springBoot(String version, String stack, String webServer) throws IOException {
    var properties =
        new HashMap<>(Map.of("boot.version", version, "web.stack", stack, "web.server", webServer));
    if (version.startsWith("2.")) {
      properties.put("maven.compiler.release", "8");
    }
    return Applications.build("spring-boot", properties).resolve("application.jar");
  }

  /** Sets properties of the framework; the last value of a name counts. */
  BuiltApplication with(String... settings) {
    Stream.of(settings).map("-D"::concat).forEach(properties::add);
    return this;
  }

  /** Adds TLS, with the names that the framework has for a key store. */
  BuiltApplication withTls(String store, String password) throws IOException {
    return with(
        store + "=" + Certificate.createIn(directory()), password + "=" + Certificate.PASSWORD);
  }

  /**
   * Makes the application do something else.
   *
   * @param argument {@code tool} to do something and end, or another that its main program knows
   */
  BuiltApplication as(String argument) {
    mode = argument;
    return this;
  }

  HttpUser user() {
    return new HttpUser("http://127.0.0.1:" + port + "/PLANTED");
  }

  @Override
  public JavaCommand command() {
    return addTo(java());
  }

  /** Takes properties for this start, and arguments of the program. */
  @Override
  public JavaCommand tool(JavaCommand command, String line) {
    addTo(command);
    for (var word : line.split(" ", -1)) {
      if (word.contains("=")) {
        command.option("-D" + word);
      } else {
        command.argument(word);
      }
    }
    return command;
  }

  private JavaCommand addTo(JavaCommand command) {
    return command
        .on(run().jdk())
        .option("-Xmx200m")
        .option(properties.toArray(String[]::new))
        .jar(jar, mode.isEmpty() ? new String[0] : new String[] {mode});
  }

  /** Quarkus closes its jars when it has started. {@code ProfileVersionsIT} checks them. */
  @Override
  public boolean hasCompleteClassPath() {
    return !id().equals("quarkus");
  }

  @Override
  public String log(JavaProcess process) {
    return read("PLANTED-application.log");
  }

  /** The version of a jar inside the application's jar. */
  String versionOf(String artifact) throws IOException {
    try (var application = new JarFile(jar.toFile())) {
      return application.stream()
          .map(entry -> Path.of(entry.getName()).getFileName().toString())
          .filter(name -> name.matches(artifact + "-\\d[\\d.]*\\.jar"))
          .map(name -> name.substring(artifact.length() + 1, name.length() - ".jar".length()))
          .findFirst()
          .orElseThrow();
    }
  }
}
