package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.assertion.Silence;
import dev.usagetelemetry.it.process.JavaCommand;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Apache Cassandra from its published artifacts, alone and as a ring of three, and its nodetool.
 */
class CassandraIT extends ServerTrial<Cassandra> {

  CassandraIT() {
    super("cassandra", "alone", 3, Cassandra::alone);
  }

  @Override
  void use(RunningServer<Cassandra> node) throws Exception {
    try (var client = node.server().client()) {
      for (var statement :
          List.of(
              "CREATE KEYSPACE planted WITH replication ="
                  + " {'class': 'SimpleStrategy', 'replication_factor': 1}",
              "CREATE TYPE planted.planted_type (a int)",
              "CREATE TABLE planted.planted_a (k int PRIMARY KEY, v text, w int) WITH cdc = true",
              "CREATE TABLE planted.planted_b (k int PRIMARY KEY)",
              "CREATE INDEX planted_index ON planted.planted_a (v)",
              "CREATE MATERIALIZED VIEW planted.planted_view AS SELECT * FROM planted.planted_a"
                  + " WHERE w IS NOT NULL AND k IS NOT NULL PRIMARY KEY (w, k)",
              "CREATE FUNCTION planted.planted_function (x int) RETURNS NULL ON NULL INPUT"
                  + " RETURNS int LANGUAGE java AS 'return x + 1;'",
              "INSERT INTO planted.planted_a (k, v, w) VALUES (1, 'PLANTED', 2)")) {
        client.execute(statement);
      }
      node.awaitNext(
          """
          {projections: {totalCount: 2, materializedViewCount: 1, functionCount: 1},
           persistentSubscriptions: {count: 1},
           tables: {count: 2, keyspaceCount: 1, indexCount: 1, customIndexCount: 0, typeCount: 1},
           connections: {count: '<positive>'}}
          """);

      client.execute("DROP MATERIALIZED VIEW planted.planted_view");
      client.execute("DROP FUNCTION planted.planted_function");
      client.execute("DROP TABLE planted.planted_a");
      node.awaitNext(
          """
          {projections: {totalCount: 0}, persistentSubscriptions: {count: 0},
           tables: {count: 1, indexCount: 0}}
          """);
    }
    node.awaitNext("{connections: {count: 0}}");

    var running = List.of("version", "status -r", "describecluster", "getlogginglevels");
    Silence.in(directory).assertSameResults(running, node.server()::tool);
    var drain = node.server().tool(new JavaCommand(directory), "drain");
    assertThat(drain.run().exit()).isZero();
    node.awaitNext("{cluster: {nodeState: 'Shutdown'}}");
  }

  @Test
  void three_nodes_agree_on_who_they_are_and_see_one_die_and_one_leave() throws Exception {
    try (var ring = Cluster.startAfterFirst(Cassandra.cluster(newest(), directory, 3))) {
      ring.awaitAll(
          "three nodes that agree",
          message ->
              message.at("/configuration/liveNodeCount").asInt() == 3
                  && message.at("/gossip").equals(ring.node(0).lastMessage().at("/gossip")));
      for (var node : ring.nodes()) {
        node.awaitRole("one-of-three");
      }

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
