package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.WarningsOnly;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs unmodified OpenSearch from its published minimal distribution. */
class OpenSearchIT extends ServerTrial<OpenSearch> {

  OpenSearchIT() {
    super("opensearch", "alone", 3, OpenSearch::alone);
  }

  /** Always includes the newest version 2: it installs a SecurityManager, version 3 does not. */
  @Override
  List<Run> runs() throws IOException {
    var secured = TestedVersions.of("opensearch").stream().filter(each -> each.startsWith("2."));
    return Stream.concat(super.runs().stream(), secured.limit(1).map(Run::of)).distinct().toList();
  }

  @Override
  void use(RunningServer<OpenSearch> node) throws Exception {
    var user = node.server().user();
    user.send("PUT", "/planted-a", "{\"settings\":{\"number_of_shards\":2}}");
    user.send("PUT", "/planted-b");
    user.send("POST", "/planted-b/_close");
    user.send("PUT", "/_component_template/planted-c", "{\"template\":{}}");
    user.send("PUT", "/_template/planted-l", "{\"index_patterns\":[\"planted-l*\"]}");
    user.send(
        "PUT",
        "/_index_template/planted-t",
        "{\"index_patterns\":[\"planted-s*\"],\"data_stream\":{}}");
    user.send("PUT", "/_data_stream/planted-s");
    user.send("PUT", "/_ingest/pipeline/planted-i", "{\"processors\":[]}");
    user.send("PUT", "/_search/pipeline/planted-s", "{\"request_processors\":[]}");
    user.send(
        "PUT",
        "/_snapshot/planted-r",
        "{\"type\":\"fs\",\"settings\":{\"location\":\"%s\"}}"
            .formatted(node.server().repository()));
    node.awaitRole("used");

    user.send("DELETE", "/planted-a,planted-b");
    user.send("DELETE", "/_data_stream/planted-s");
    user.send("DELETE", "/_index_template/planted-t");
    user.send("DELETE", "/_ingest/pipeline/planted-i");
    user.send("DELETE", "/_snapshot/planted-r");
    node.awaitNext(
        """
        {indices: {count: 0, shardCount: 0, dataStreamCount: 0}, templates: {count: 0},
         pipelines: {ingestCount: 0}, repositories: {count: 0}}
        """);
  }

  @Test
  void a_cluster_replaces_its_manager_until_too_few_are_left() throws Exception {
    try (var cluster = Cluster.start(OpenSearch.cluster(newest(), directory, 3))) {
      var others = cluster.replace(cluster.awaitAgreement());
      var manager = others.withState("Leader");
      var last = others.without(manager).node(0);
      manager.process().kill();
      last.awaitRole("candidate");
      last.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void with_warnings_only_it_is_shown_on_standard_error_or_not_sent() throws Exception {
    WarningsOnly.assertShownOrNotSent(directory, server(newest(), directory).loggingWarningsOnly());
  }

  @Test
  void with_the_security_plugin_it_is_secure() throws Exception {
    assertReports(
        OpenSearch.secured(directory).with("bootstrap.memory_lock: true"),
        "{configuration: {insecure: false, singleNodeDiscovery: true, memoryLock: true, pluginCount: 1}}");
  }

  @Test
  void tls_between_nodes_alone_is_insecure_and_the_older_keys_for_roles_count() throws Exception {
    var server =
        OpenSearch.withTransportTlsOnly(directory)
            .with("node.master: false", "node.data: false", "node.ingest: false")
            .with("discovery.initial_state_timeout: 0s");
    // It has never had a cluster manager, so its cluster has no id yet.
    try (var node = RunningServer.start(server)) {
      var message =
          node.awaitNext(
              """
              {configuration: {insecure: true, clusterManagerRole: false, dataRole: false,
                ingestRole: false, pluginCount: 1}}
              """);
      assertThat(message.get("database").propertyNames()).doesNotContain("firstEpochId");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void the_plug_in_of_another_maker_may_have_users() throws Exception {
    try (var node = RunningServer.start(server(newest(), directory).withOwnLogin())) {
      var message = node.awaitNext("{configuration: {pluginCount: 1}}");
      assertThat(message.get("configuration").propertyNames()).doesNotContain("insecure");
      node.assertNothingLeftOutOrLeaked();
    }
  }
}
