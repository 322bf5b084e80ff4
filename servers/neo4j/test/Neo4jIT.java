package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the unmodified community edition of Neo4j from its published artifacts. */
class Neo4jIT extends ServerTrial<Neo4j> {

  private static final String OPEN = "dbms.security.auth_enabled=false";
  private static final String REPORTING = "dbms.usage_report.enabled=true";
  private static final String SWITCH =
      "dbms.usage_report.enabled=false or client.allow_telemetry=false in neo4j.conf";

  Neo4jIT() {
    super("neo4j", "alone", 1, Neo4j::new);
  }

  @Override
  void use(RunningServer<Neo4j> node) throws Exception {
    var server = node.server();
    server.changePassword();
    var before = node.lastMessage().at("/database/transactionNumber").asLong();
    server.query("CREATE INDEX PLANTED_range FOR (n:PLANTED_label) ON (n.PLANTED_name)");
    server.query("CREATE CONSTRAINT PLANTED_key FOR (n:PLANTED_label) REQUIRE n.id IS UNIQUE");
    server.query("CREATE FULLTEXT INDEX PLANTED_text FOR (n:PLANTED_label) ON EACH [n.text]");
    server.query("CREATE (:PLANTED_label {PLANTED_name: 'PLANTED-value', id: 1})");
    var used =
        node.awaitNext(
            """
            {indexes: {count: 5, onlineCount: 5, uniqueCount: 1, fulltextCount: 1},
             connections: {count: '<positive>'}, transactions: {committedWriteCount: '<positive>'}}
            """);
    assertThat(used.at("/database/transactionNumber").asLong()).isGreaterThan(before);
    server.query("DROP INDEX PLANTED_range");
    server.query("DROP INDEX PLANTED_text");
    server.query("DROP CONSTRAINT PLANTED_key");
    node.awaitNext("{indexes: {count: 2, uniqueCount: 0, fulltextCount: 0}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_its_own_telemetry_off_it_sends_nothing_and_says_so(Run run) throws Exception {
    OwnSwitch.assertOptsOut(server(run, directory), SWITCH);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_the_analytics_of_its_browser_off_it_sends_nothing_and_says_so(Run run)
      throws Exception {
    var server = server(run, directory).with(REPORTING, "client.allow_telemetry=false");
    Offline.assertOptsOut(server, server.command(), SWITCH);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_its_own_telemetry_on_it_sends(Run run) throws Exception {
    Offline.assertSends(server(run, directory).with(REPORTING), SWITCH);
  }

  @Test
  void its_id_survives_a_restart_even_if_the_random_store_id_looks_name_based() throws Exception {
    var server = server(newest(), directory);
    try (var first = RunningServer.start(server)) {
      first.process().terminate();
    }
    // The first two records of this file are the halves of the store id, each after the flag "in
    // use". These make the UUID 33333333-3333-3333-9999-999999999999, whose version is 3.
    Files.write(
        directory.resolve("PLANTED-data/databases/system/neostore"),
        HexFormat.of().parseHex("01" + "33".repeat(8) + "01" + "99".repeat(8)),
        StandardOpenOption.WRITE);

    assertThat(nodeIdOfAStart(server)).isEqualTo(nodeIdOfAStart(server));
  }

  private static String nodeIdOfAStart(Neo4j server) throws Exception {
    try (var node = RunningServer.start(server)) {
      var id = node.awaitNext("{cluster: {nodeId: '<uuid>'}}").at("/cluster/nodeId").asString();
      node.process().terminate();
      return id;
    }
  }

  @Test
  void a_property_does_not_change_its_version() throws Exception {
    assertReportsItsVersionDespite("internal.neo4j.custom.version=5.1.0");
  }

  @Test
  void without_passwords_it_is_insecure_whatever_is_set_for_a_bolt_that_is_off() throws Exception {
    assertReports(
        server(newest(), directory)
            .withCertificateFor("bolt")
            .with(OPEN, "server.bolt.enabled=false", "server.bolt.tls_level=REQUIRED")
            .with("db.transaction.concurrent.maximum=77"),
        """
        {configuration: {insecure: true, authentication: false, enableBolt: false,
          maxConcurrentTransactions: 77}}
        """);
  }

  @Test
  void optional_tls_for_bolt_makes_it_secure() throws Exception {
    assertReports(
        server(newest(), directory)
            .withCertificateFor("bolt")
            .with(OPEN, "server.bolt.tls_level=optional"),
        "{configuration: {insecure: false, boltEncryption: 'Optional'}}");
  }

  @Test
  void with_nothing_but_tls_it_says_so() throws Exception {
    assertReports(
        server(newest(), directory)
            .withCertificateFor("bolt")
            .withCertificateFor("https")
            .with(
                "server.bolt.tls_level=REQUIRED",
                "server.https.enabled=TRUE",
                "server.http.enabled=false"),
        "{configuration: {boltEncryption: 'Required', enableHttp: false, enableHttps: true}}");
  }
}
