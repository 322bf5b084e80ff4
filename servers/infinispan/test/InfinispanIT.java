package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.Silence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Infinispan servers alone, as two nodes, and from their own loader; also their tools. */
class InfinispanIT extends ServerTrial<Infinispan> {

  /** The newest version whose loader is published. */
  private static final String WITH_LOADER = "15.2.6.Final";

  InfinispanIT() {
    super("infinispan", "alone", 2, Infinispan::alone);
  }

  @Override
  Path files(String version) throws IOException {
    return Infinispan.jars(version);
  }

  @Override
  void use(RunningServer<Infinispan> node) throws Exception {
    try (var client = node.server().client()) {
      client.execute("cache PLANTED-a <distributed-cache/>");
      client.execute("cache PLANTED-b <replicated-cache/>");
      client.execute(
          "cache PLANTED-c <local-cache><persistence><file-store/></persistence></local-cache>");
      client.execute(
          "cache PLANTED-d <distributed-cache><transaction mode=\"NON_XA\"/></distributed-cache>");
      client.execute("put PLANTED-a");
      client.execute("listen PLANTED-a");
      node.awaitNext(
          """
          {listeners: {count: 1}, connections: {count: '<positive>'},
           caches: {count: 4, distributedCount: 2, replicatedCount: 1, localCount: 1,
             persistentCount: 1, transactionalCount: 1}}
          """);

      client.execute("unlisten PLANTED-a");
      client.execute("remove PLANTED-b");
      client.execute("remove PLANTED-c");
      node.awaitNext("{caches: {count: 2, persistentCount: 0}, listeners: {count: 0}}");
    }
    node.awaitNext("{connections: {count: 0}}");
    var script = Files.writeString(directory.resolve("script"), "describe caches/PLANTED-d\n");
    Silence.in(directory).assertSameAnswer("CLI -f " + script, "NON_XA", node.server()::tool);

    node.server().stopHotRod();
    node.awaitNext("{configuration: {enableHotRod: false, enableRest: true}}");
  }

  @Test
  void a_server_that_its_loader_has_loaded_reports_the_same() throws Exception {
    var server = Infinispan.fromLoader(Run.of(WITH_LOADER), directory);
    try (var node = RunningServer.start(server)) {
      node.awaitRole("alone");
      node.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void two_nodes_agree_and_the_other_follows_the_coordinator_that_is_killed() throws Exception {
    try (var cluster = Cluster.start(Infinispan.cluster(newest(), directory, 2))) {
      var leader = cluster.awaitAgreement();
      try (var client = cluster.without(leader).node(0).server().client()) {
        client.execute("cache PLANTED-a <replicated-cache/>");
        cluster.awaitAll("{caches: {count: 1}}");
      }
      cluster.replace(leader).assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void a_server_with_users_and_sites_reports_them_and_its_implicit_connectors() throws Exception {
    assertReports(
        server(newest(), directory).configuredBy("secured.xml"),
        """
        {configuration: {insecure: false, authorization: true, enableResp: true,
           enableMemcached: true, crossSite: true, statistics: true},
         caches: {count: 0, distributedCount: 0}}
        """);
  }

  @Test
  void a_security_realm_without_users_and_keys_protects_nothing() throws Exception {
    assertReports(
        server(newest(), directory).configuredBy("empty-realm.xml"),
        "{configuration: {insecure: true, enableHotRod: false, zeroCapacityNode: true}}");
  }
}
