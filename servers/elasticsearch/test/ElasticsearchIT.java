package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.host.RealServer;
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
    user.send("POST", "/_license/start_trial?acknowledge=true");
    node.awaitNext("{indices: {count: 0}, configuration: {license: 'Trial'}}");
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

  @Test
  void a_stock_node_has_users() throws Exception {
    assertReports(
        Elasticsearch.stock(newest(), directory),
        """
        {configuration: {insecure: false, license: 'Basic', masterRole: true,
          dataRole: true, ingestRole: true, singleNodeDiscovery: false, memoryLock: false}}
        """);
  }

  @Test
  void a_stock_node_of_version_7_lets_anybody_in_and_says_so() throws Exception {
    try (var node = RunningServer.start(Elasticsearch.stock(Run.of("7.17.29"), directory))) {
      node.server().node().user().send("PUT", "/planted-a");
      node.awaitNext(
          """
          {configuration: {insecure: true, httpTls: false}, gossip: '<members Leader>',
           indices: {count: 1}}
          """);
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_node_with_tls_and_without_roles_says_so() throws Exception {
    Certificate.export(Certificate.createIn(directory.resolve("config")));
    var server =
        Elasticsearch.stock(newest(), directory)
            .with(
                "node.roles: []",
                "discovery.initial_state_timeout: 0s",
                "bootstrap.memory_lock: true")
            .with("xpack.security.enabled: true", "xpack.security.http.ssl.enabled: true")
            .with(
                "xpack.security.http.ssl.key: key.pem",
                "xpack.security.http.ssl.certificate: authority.pem");
    // It has never had a master, so its cluster has no id yet.
    try (var node = RunningServer.start(server)) {
      var message =
          node.awaitNext(
              """
              {configuration: {masterRole: false, dataRole: false, ingestRole: false, memoryLock: true,
                insecure: false, httpTls: true}}
              """);
      assertThat(message.get("database").propertyNames()).doesNotContain("firstEpochId");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void the_plug_in_of_another_maker_may_have_users_and_tls() throws Exception {
    try (var node = RunningServer.start(server(newest(), directory).withOwnLogin())) {
      var message = node.awaitNext("{configuration: {pluginCount: 1}}");
      assertThat(message.get("configuration").propertyNames())
          .doesNotContain("insecure", "httpTls");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  /** Its SecurityManager lets an agent that comes after the start write no answer. */
  @Override
  void assertAttachedPreview(RealServer server, String out, String err) {
    assertThat(out).isEmpty();
    assertThat(err).contains("did not answer");
  }
}
