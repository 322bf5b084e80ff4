package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.AgentPromises;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program with Vert.x that serves, alone and clustered, and one that does not. */
class VertxIT extends ServerTrial<EmbeddedProgram> {

  VertxIT() {
    super("vertx", "alone", 1, (run, directory) -> new EmbeddedProgram("vertx", run, directory));
  }

  @Override
  void use(RunningServer<EmbeddedProgram> node) throws Exception {
    var user = node.server().user(0);
    user.send("GET", "/PLANTED/deploy");
    user.send("GET", "/PLANTED/tcp");
    user.send("GET", "/PLANTED/tls");
    node.awaitNext(
        """
        {servers: {count: 3, secureCount: 1}, configuration: {insecure: false},
         verticles: {count: 2}}
        """);

    user.send("GET", "/PLANTED/undeploy");
    user.send("GET", "/PLANTED/no-tcp");
    user.send("GET", "/PLANTED/no-tls");
    node.awaitNext("{servers: {count: 1, secureCount: 0}, verticles: {count: 1}}");
  }

  /** Hazelcast would report itself as a framework if it were not a part of Vert.x here. */
  @ParameterizedTest
  @CsvSource({"vertx-hazelcast, hazelcast", "vertx-infinispan, infinispanEmbedded"})
  void clustered_it_names_what_makes_it_a_cluster(String manager, String component)
      throws Exception {
    var version = "5.0.7";
    var libraries =
        Artifacts.folder(manager + "-" + version, "io.vertx:" + manager + ":" + version);
    var program = new EmbeddedProgram("vertx", Run.of(version), directory, libraries, true);
    try (var node = RunningServer.start(program.with("clustered"))) {
      node.awaitNext(
          "{version: '%s', configuration: {clustered: true}, components: {%s: '<any>'}}"
              .formatted(version, component));
      AgentPromises.assertEndsCleanly(node.process());
    }
  }
}
