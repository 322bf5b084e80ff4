package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The community edition of Neo4j, with Bolt and HTTP. */
final class Neo4j extends LoggedServer {

  private static final String PASSWORD = "PLANTED-password";

  private final List<Integer> ports = Ports.free(3);
  private final List<String> settings = new ArrayList<>();

  Neo4j(Run run, Path directory) throws IOException {
    super(
        "neo4j",
        run.version().startsWith("5.") ? run.within(17, 21) : run.within(21, Integer.MAX_VALUE),
        directory,
        " Started.");
  }

  /** Adds settings, each as {@code key=value}. */
  Neo4j with(String... more) {
    settings.addAll(List.of(more));
    return this;
  }

  /**
   * Gives a connector a certificate.
   *
   * @param connector {@code bolt} or {@code https}
   */
  Neo4j withCertificateFor(String connector) throws IOException, GeneralSecurityException {
    var folder = directory().resolve(connector);
    Certificate.export(Certificate.createIn(folder));
    var policy = "dbms.ssl.policy." + connector;
    return with(
        policy + ".enabled=true",
        policy + ".base_directory=" + folder,
        policy + ".private_key=key.pem",
        policy + ".public_certificate=authority.pem");
  }

  /** Replaces the first password, as a new server demands. */
  void changePassword() throws IOException, InterruptedException {
    query("neo4j", "system", "ALTER CURRENT USER SET PASSWORD FROM 'neo4j' TO '" + PASSWORD + "'");
  }

  /** Runs a query as a user would. */
  void query(String cypher) throws IOException, InterruptedException {
    query(PASSWORD, "planted-database", cypher);
  }

  private void query(String password, String database, String cypher)
      throws IOException, InterruptedException {
    var login =
        new Authenticator() {
          @Override
          protected PasswordAuthentication getPasswordAuthentication() {
            return new PasswordAuthentication("neo4j", password.toCharArray());
          }
        };
    var client =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).authenticator(login).build();
    new HttpUser("http://127.0.0.1:" + ports.get(0), client)
        .send("POST", "/db/" + database + "/query/v2", "{\"statement\":\"%s\"}".formatted(cypher));
  }

  @Override
  public JavaCommand command() throws IOException {
    configure(
        "conf/neo4j.conf",
        Map.of(
            "http",
            ports.get(0),
            "bolt",
            ports.get(1),
            "https",
            ports.get(2),
            "settings",
            String.join("\n", settings)));
    configure("conf/user-logs.xml", Map.of());
    return withStockOptions(new JavaCommand(directory()))
        .option("-Xmx400m")
        .main(
            classPath(),
            version().startsWith("5.")
                ? "org.neo4j.server.CommunityEntryPoint"
                : "org.neo4j.server.Neo4jCommunity",
            "--home-dir=" + directory(),
            "--config-dir=" + directory().resolve("conf"),
            "--console-mode");
  }

  @Override
  public JavaCommand tool(JavaCommand command, String line) throws IOException {
    return super.tool(command, line)
        .variable("NEO4J_HOME", directory().toString())
        .variable("NEO4J_CONF", directory().resolve("conf").toString());
  }

  @Override
  public String log(JavaProcess process) {
    return read("logs/neo4j.log");
  }

  @Override
  public JavaCommand commandWithAgent(String settings) throws IOException {
    return super.commandWithAgent(OwnSwitch.ignoredIn(settings, id(), directory()));
  }
}
