package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An Open Liberty from the distribution, with its own user files, started by its own script. */
final class OpenLiberty extends LoggedServer {

  static final String NAME = "PLANTED-server";

  private static final String KEYS =
      "<keyStore id=\"defaultKeyStore\" password=\"PLANTED-password\"/>";

  /** A data source that does not connect until it is used. */
  private static final String SOURCE =
      """
      <library id="PLANTED-library"><fileset dir="%s"/></library>
      <dataSource id="PLANTED-source" jndiName="jdbc/PLANTED">
        <jdbcDriver libraryRef="PLANTED-library"/>
        <properties URL="jdbc:h2:mem:PLANTED"/>
      </dataSource>
      """;

  private final List<Integer> ports = Ports.free(2);
  private int httpPort = ports.get(0);
  private String features = "pages-3.1";
  private String settings = "";

  OpenLiberty(Run run, Path directory) {
    super("open-liberty", run, directory, "CWWKF0011I");
  }

  @Override
  public JavaCommand command() throws IOException {
    prepare();
    return script("server", "run", NAME);
  }

  /** One of its scripts, with its user files. */
  JavaCommand script(String name, String... arguments) throws IOException {
    return withUserFiles(
        new JavaCommand(directory()).program(files().resolve("bin").resolve(name), arguments));
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    prepare();
    return withUserFiles(command.programLine(files().resolve("bin"), line));
  }

  /** Makes a command find the JDK and the user files. */
  private JavaCommand withUserFiles(JavaCommand command) {
    return command
        .variable("JAVA_HOME", run().jdk().toString())
        .variable("WLP_USER_DIR", user().toString());
  }

  /** Writes the files that it starts with. */
  Path prepare() throws IOException {
    Files.createDirectories(server().resolve("dropins"));
    configure(features, settings);
    return server();
  }

  /** Lets its loggers pass only warnings, by its configuration. */
  OpenLiberty loggingWarningsOnly() {
    settings += "<logging traceSpecification=\"*=warning\"/>";
    return this;
  }

  /**
   * Replaces its features, and lets it listen only with TLS.
   *
   * @param names separated by white space
   */
  OpenLiberty withTlsOnlyAnd(String names) {
    features = "transportSecurity-1.0 " + names.strip();
    settings += KEYS;
    httpPort = -1;
    return this;
  }

  /** Changes the configuration of a running server: adds a feature, TLS and a data source. */
  void addFeatures() throws IOException {
    var drivers = Artifacts.folder("h2-driver", "com.h2database:h2:2.4.240");
    configure(features + " jdbc-4.3 transportSecurity-1.0", KEYS + SOURCE.formatted(drivers));
  }

  private void configure(String names, String more) throws IOException {
    var elements = names.replaceAll("\\S+", "<feature>$0</feature>");
    configure(
        "PLANTED-usr/servers/" + NAME + "/server.xml",
        Map.of("features", elements, "http", httpPort, "https", ports.get(1), "more", more));
  }

  @Override
  public String log(JavaProcess process) {
    return log("messages.log");
  }

  String log(String name) {
    return read("PLANTED-usr/servers/" + NAME + "/logs/" + name);
  }

  /** Deploys an application into the folder that the server watches. */
  void deploy(String name, WebArchive application) throws IOException {
    application.write(server().resolve("dropins").resolve(name + ".war"));
  }

  void undeploy(String name) throws IOException {
    Files.delete(server().resolve("dropins").resolve(name + ".war"));
  }

  private Path user() {
    return directory().resolve("PLANTED-usr");
  }

  private Path server() {
    return user().resolve("servers").resolve(NAME);
  }
}
