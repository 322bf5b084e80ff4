package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.process.AgentTool;
import org.junit.jupiter.api.Test;

/** Runs unmodified Elasticsearch from its published minimal distribution. */
class ElasticsearchIT extends ServerTrial<Elasticsearch> {

  ElasticsearchIT() {
    super("elasticsearch", "alone", 2, Elasticsearch::alone);
  }

  @Override
  void use(RunningServer<Elasticsearch> node) throws Exception {
    var user = node.server().node().user();
    user.send("PUT", "/planted-a", "{\"settings\":{\"number_of_shards\":2}}");
    user.send("PUT", "/planted-b");
    user.send("POST", "/planted-b/_close");
    user.send("PUT", "/_index_template/planted-t", "{\"index_patterns\":[\"planted-t*\"]}");
    user.send("PUT", "/_ingest/pipeline/planted-i", "{\"processors\":[]}");
    user.send(
        "PUT",
        "/_snapshot/planted-r",
        "{\"type\":\"fs\",\"settings\":{\"location\":\"%s\"}}"
            .formatted(node.server().node().repository()));
    node.awaitNext(
        """
        {repositories: {count: 1}, templates: {count: 1}, pipelines: {ingestCount: 1},
         indices: {count: 2, dottedCount: 0, closedCount: 1, shardCount: 6, localCount: 2,
           dataStreamCount: 0},
         connections: {httpCount: '<positive>'}}
        """);
    user.send("DELETE", "/planted-a,planted-b");
    node.awaitNext("{indices: {count: 0}}");
  }

  @Test
  void a_cluster_of_two_elects_a_master_and_has_none_when_it_is_lost() throws Exception {
    try (var cluster = Cluster.start(Elasticsearch.cluster(newest(), directory, 2))) {
      var master = cluster.awaitAgreement();
      var other = cluster.without(master).node(0);
      master.process().kill();
      other.awaitRole("candidate");
      other.assertPromisesKept();
    }
  }

  @Test
  void with_entitlements_the_server_sees_nothing_of_the_agent_and_status_says_why()
      throws Exception {
    try (var node = RunningServer.start(server(Run.of("8.19.4"), directory))) {
      var status = AgentTool.in(directory).run("status", node.process().pidOfJvm());
      assertThat(status.out()).as(status.err()).contains("The agent stays off: the entitlements");
      var log = node.server().log(node.process()) + node.process().console();
      assertThat(log).doesNotContain("NotEntitled", "usagetelemetry");
      assertThat(OurLines.in(log)).isEmpty();
      assertThat(node.receiver().bodies()).isEmpty();
    }
  }
}
