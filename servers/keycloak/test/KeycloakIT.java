package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.AgentPromises;
import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.JavaCommand;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keycloak alone, as two nodes that share a database, and its tools. */
class KeycloakIT extends ServerTrial<Keycloak> {

  KeycloakIT() {
    super(
        "keycloak",
        "alone",
        1,
        // On the first start, a JVM with the same command line builds the server before it starts.
        (run, directory) -> Keycloak.unpacked(run, directory).withProvider(directory));
  }

  @Override
  void use(RunningServer<Keycloak> node) throws Exception {
    var server = node.server();
    server.logIn();
    server.administer("create", "realms", "-s", "realm=PLANTED-realm", "-s", "enabled=true");
    server.administer("create", "users", "-r", "PLANTED-realm", "-s", "username=PLANTED-user");
    node.awaitNext("{agroalPools: {connectionCount: '<positive>'}}");
  }

  /**
   * Once Keycloak is built, an export starts nearly all of the server, and its log differs from run
   * to run.
   */
  @Override
  void assertFollowsItsUsers(Keycloak server) throws Exception {
    super.assertFollowsItsUsers(server);
    var export = directory.resolve("export").toString();
    var exported =
        server
            .script(new JavaCommand(directory), "kc.sh", "export", "--optimized", "--dir", export)
            .agent("")
            .run();
    assertThat(exported.exit()).as(exported.out() + exported.err()).isZero();
    assertThat(exported.out()).contains("Export finished").doesNotContain("Telemetry");
    assertThat(exported.errOfTheProgram()).isEmpty();
  }

  @Test
  void two_nodes_agree_and_the_other_follows_the_coordinator_that_is_killed() throws Exception {
    var shared = new H2(Run.newest("h2"), directory.resolve("database")).with("-ifNotExists");
    try (var database = shared.command().start()) {
      shared.awaitUp(database);
      var url = shared.url("PLANTED-database");
      var keys = Certificate.createIn(directory);
      var one = Keycloak.unpacked(newest(), directory).clustered(url, keys);
      try (var first = RunningServer.start(one)) {
        var other = one.sibling(directory).clustered(url, keys);
        try (var second = RunningServer.start(other)) {
          var pair = new Cluster<>(List.of(first, second));
          pair.replace(pair.awaitAgreement()).assertPromisesKeptToTheEnd();
        }
      }
    }
  }

  /** Measures later starts, which build nothing. */
  @Override
  @Test
  @Tag("footprint")
  void what_the_agent_adds() throws Exception {
    try (var node = RunningServer.start(Keycloak.unpacked(newest(), directory))) {
      node.receiver().awaitAny();
      AgentPromises.assertEndsCleanly(node.process());
      Footprint.measure(node.server().forRestart(), node.server().forRestart(), 2);
    }
  }
}
