package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.Silence;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.JavaCommand;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Apache Cassandra from its published artifacts, alone and as a ring of three, and its nodetool.
 */
class CassandraIT extends ServerTrial<Cassandra> {

  private static final String KEYSPACE =
      "CREATE KEYSPACE planted WITH replication ="
          + " {'class': 'SimpleStrategy', 'replication_factor': 1}";

  CassandraIT() {
    super("cassandra", "alone", 3, Cassandra::alone);
  }

  @Override
  void use(RunningServer<Cassandra> node) throws Exception {
    try (var client = node.server().client()) {
      client.execute(KEYSPACE);
      client.execute("CREATE TYPE planted.planted_type (a int)");
      client.execute("CREATE TABLE planted.planted_a (k int PRIMARY KEY, v text)");
      client.execute("CREATE TABLE planted.planted_b (k int PRIMARY KEY)");
      client.execute("CREATE INDEX planted_index ON planted.planted_a (v)");
      client.execute("INSERT INTO planted.planted_a (k, v) VALUES (1, 'PLANTED')");
      node.awaitNext(
          """
          {tables: {count: 2, keyspaceCount: 1, indexCount: 1, customIndexCount: 0, typeCount: 1},
           connections: {count: '<positive>'}}
          """);

      client.execute("DROP TABLE planted.planted_a");
      node.awaitNext("{tables: {count: 1, indexCount: 0}}");
    }
    node.awaitNext("{connections: {count: 0}}");

    var running = List.of("version", "status -r", "describecluster", "getlogginglevels");
    Silence.in(directory).assertSameResults(running, node.server()::tool);
    var drain = node.server().tool(new JavaCommand(directory), "drain");
    assertThat(drain.run().exit()).isZero();
    node.awaitNext("{cluster: {nodeState: 'Shutdown'}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void it_reports_and_follows_the_features_that_are_off_by_default(Run run) throws Exception {
    var keys = Certificate.createIn(directory);
    var server =
        server(run, directory)
            .partitionedBy("ByteOrdered")
            .withKeys("client_encryption_options", keys, "optional: true")
            .withKeys("server_encryption_options", keys, "internode_encryption: all")
            .with("native_transport_allow_older_protocols: false")
            .with("cdc_enabled: true", "incremental_backups: true")
            // The names from before 4.1.
            .with("enable_materialized_views: true", "enable_user_defined_functions: true")
            .with("enable_sasi_indexes: true", "enable_transient_replication: true");
    try (var node = RunningServer.start(server);
        var client = server.client()) {
      client.execute(KEYSPACE);
      client.execute("CREATE TABLE planted.planted_a (k int PRIMARY KEY, w int) WITH cdc = true");
      client.execute(
          "CREATE MATERIALIZED VIEW planted.planted_view AS SELECT * FROM planted.planted_a"
              + " WHERE w IS NOT NULL AND k IS NOT NULL PRIMARY KEY (w, k)");
      client.execute(
          "CREATE FUNCTION planted.planted_function (x int) RETURNS NULL ON NULL INPUT"
              + " RETURNS int LANGUAGE java AS 'return x + 1;'");
      server.tool(new JavaCommand(directory), "enableauditlog --logger FileAuditLogger").succeed();
      node.awaitNext(
          """
          {configuration: {insecure: false, internodeEncryption: 'All', enableOlderProtocols: false,
             partitioner: 'ByteOrdered', changeDataCapture: true, materializedViews: true,
             userDefinedFunctions: true, sasiIndexes: true, transientReplication: true,
             incrementalBackups: true, auditLog: true},
           projections: {totalCount: 2, materializedViewCount: 1, functionCount: 1},
           persistentSubscriptions: {count: 1}}
          """);

      client.execute("DROP MATERIALIZED VIEW planted.planted_view");
      client.execute("DROP FUNCTION planted.planted_function");
      client.execute("DROP TABLE planted.planted_a");
      node.awaitNext("{projections: {totalCount: 0}, persistentSubscriptions: {count: 0}}");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_node_that_demands_passwords_is_not_insecure() throws Exception {
    assertReports(
        server(newest(), directory)
            .partitionedBy("OrderPreserving")
            .with("authenticator: PasswordAuthenticator", "authorizer: CassandraAuthorizer"),
        "{configuration: {insecure: false, authorizer: true, partitioner: 'OrderPreserving'}}");
  }

  @Test
  void three_nodes_agree_on_who_they_are_and_see_one_die_and_one_leave() throws Exception {
    var servers = Cassandra.cluster(newest(), directory, 3);
    servers.forEach(server -> server.partitionedBy("Random"));
    // All are in one rack, so they still talk without TLS.
    var keys = Certificate.createIn(directory);
    servers.get(1).withKeys("server_encryption_options", keys, "internode_encryption: dc");
    servers.get(2).withKeys("server_encryption_options", keys, "internode_encryption: rack");
    try (var ring = Cluster.startAfterFirst(servers)) {
      ring.awaitAll(
          "three nodes that agree",
          message ->
              message.at("/configuration/liveNodeCount").asInt() == 3
                  && message.at("/gossip").equals(ring.node(0).lastMessage().at("/gossip")));
      for (var node : ring.nodes()) {
        node.awaitRole("one-of-three");
      }
      ring.node(1).awaitNext("{configuration: {internodeEncryption: 'Dc'}}");
      ring.node(2).awaitNext("{configuration: {internodeEncryption: 'Rack'}}");

      ring.node(2).process().kill();
      ring.without(ring.node(2))
          .awaitAll(
              "{gossip: {'%s': 'Dead'}, configuration: {clusterSize: 3, liveNodeCount: 2}}"
                  .formatted(id(ring.node(2))));

      ring.node(1).assertPromisesKeptToTheEnd();
      ring.node(0).awaitNext("{gossip: {'%s': 'Shutdown'}}".formatted(id(ring.node(1))));
      ring.node(0).assertPromisesKept();
    }
  }

  private static String id(RunningServer<Cassandra> node) {
    return node.lastMessage().at("/cluster/nodeId").asString();
  }
}
