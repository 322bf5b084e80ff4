package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.assertion.AgentPromises;
import dev.usagetelemetry.it.assertion.Silence;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.process.JavaCommand;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Apache Ignite from its published artifacts, alone, on disk, and as three nodes; its control.sh.
 */
class IgniteIT extends ServerTrial<Ignite> {

  private static final String SWITCH = "IGNITE_UPDATE_NOTIFIER=false, which ignite.sh sets";

  IgniteIT() {
    super("ignite", "alone", 3, Ignite::alone);
  }

  @Override
  void use(RunningServer<Ignite> node) throws Exception {
    try (var client = node.server().client()) {
      client.execute("cache PLANTED-cache-a");
      client.execute("cache PLANTED-cache-b");
      client.execute("listen PLANTED-cache-a");
      client.execute("sql CREATE TABLE planted_table (id INT PRIMARY KEY, v VARCHAR)");
      client.execute("sql CREATE INDEX planted_index ON planted_table (v)");
      client.execute("join PLANTED-client");
      // Ignite keeps such counters in a cache group of its own.
      client.execute("count PLANTED-counter");
      client.execute("deploy PLANTED-service");
      node.awaitNext(
          """
          {projections: {totalRunningCount: 1, totalCount: 1}, persistentSubscriptions: {count: 1},
           caches: {count: 3, groupCount: 3}, tables: {count: 1, indexCount: 1},
           connections: {count: 1}, configuration: {clientNodeCount: 1},
           gossip: '<members Leader Client>'}
          """);

      client.execute("cancel PLANTED-service");
      client.execute("leave PLANTED-client");
      client.execute("unlisten PLANTED-cache-a");
      client.execute("destroy PLANTED-cache-b");
      client.execute("sql DROP TABLE planted_table");
      node.awaitNext(
          """
          {projections: {totalRunningCount: 0}, persistentSubscriptions: {count: 0},
           caches: {count: 1}, tables: {count: 0}, configuration: {clientNodeCount: 0}}
          """);
    }
    node.awaitNext("{connections: {count: 0}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_its_check_for_updates_off_it_sends_nothing_and_says_so(Run run) throws Exception {
    OwnSwitch.assertOptsOut(server(run, directory), SWITCH);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void with_its_check_for_updates_on_it_sends(Run run) throws Exception {
    Offline.assertSends(server(run, directory).checkingForUpdates(), SWITCH);
  }

  @ParameterizedTest
  @MethodSource("runs")
  void the_no_of_a_cluster_counts_on_a_node_that_joins_it(Run run) throws Exception {
    var nodes = Ignite.cluster(run, directory, 2);
    var joining = nodes.get(1).checkingForUpdates();
    try (var offline = new Offline(directory)) {
      offline.start(nodes.get(0), nodes.get(0).command());
      var process = offline.start(joining, joining.command());
      OwnSwitch.assertOptedOut(joining, process, offline.receiver(), SWITCH);
    }
  }

  @Test
  void the_variable_of_a_node_counts_although_its_cluster_checks_for_updates() throws Exception {
    var nodes = Ignite.cluster(newest(), directory, 2);
    nodes.forEach(Ignite::checkingForUpdates);
    var joining = nodes.get(1);
    try (var offline = new Offline(directory)) {
      // Without an endpoint, so that whatever arrives is from the other.
      offline.start(nodes.get(0), nodes.get(0).command(), "");
      // Ignite takes every text but "true" for a no.
      var process =
          offline.start(joining, joining.command().variable("IGNITE_UPDATE_NOTIFIER", "0"));
      process.awaitOnConsole("servers=2");
      OwnSwitch.assertOptedOut(joining, process, offline.receiver(), SWITCH);
    }
  }

  @Test
  void a_node_on_disk_says_so_and_control_says_and_returns_the_same() throws Exception {
    try (var node = RunningServer.start(Ignite.persistent(newest(), directory))) {
      node.awaitRole("persistent");
      var activate = "--set-state ACTIVE --yes";
      node.server().tool(new JavaCommand(directory), activate).run();
      node.awaitNext("{cluster: {clusterState: 'Active'}}");
      Silence.in(directory)
          .assertSameResults(
              List.of(activate, "--state", "--baseline", "--system-view nodes"),
              node.server()::tool);
      node.server().tool(new JavaCommand(directory), "--set-state ACTIVE_READ_ONLY --yes").run();
      node.awaitNext("{cluster: {clusterState: 'ActiveReadOnly'}}");
      node.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void three_nodes_agree_and_the_next_oldest_follows_the_one_that_is_killed() throws Exception {
    try (var cluster = Cluster.start(Ignite.cluster(newest(), directory, 3))) {
      var oldest = cluster.awaitAgreement();
      try (var client = cluster.without(oldest).node(0).server().client()) {
        client.execute("listen PLANTED-cache");
        cluster.awaitAll("{caches: {count: 1}, persistentSubscriptions: {count: 1}}");
      }
      var others = cluster.replace(oldest);
      others.awaitAll("{database: {epochNumber: 4}}");
      for (var node : others.nodes()) {
        node.assertPromisesKept();
      }
      others.nodes().forEach(node -> AgentPromises.assertEndsCleanly(node.process()));
    }
  }

  @Test
  void a_client_node_with_the_settings_of_its_server_stores_nothing_and_serves_no_rest()
      throws Exception {
    var server =
        Ignite.persistent(newest(), directory.resolve("server"))
            .with("storage.walMode=FSYNC", "region.cdcEnabled=true")
            .with("node.peerClassLoadingEnabled=true", "connector.thinClientEnabled=false")
            .with("connector.jdbcEnabled=false", "connector.odbcEnabled=false");
    var client = server.clientNode(directory.resolve("client"));
    try (var cluster = Cluster.start(List.of(server, client))) {
      cluster
          .node(0)
          .awaitNext(
              """
              {configuration: {enableThinClients: false, enableJdbc: false, enableOdbc: false,
                 peerClassLoading: true, walMode: 'Fsync', changeDataCapture: true}}
              """);
      var ofClient =
          cluster
              .node(1)
              .awaitNext(
                  "{cluster: {nodeState: 'Client'}, configuration: {enableRestConnector: false}}");
      assertThat(ofClient.get("configuration").propertyNames())
          .doesNotContain("persistence", "dataRegionCount", "walMode", "changeDataCapture");
      for (var node : cluster.nodes()) {
        node.assertNothingLeftOutOrLeaked();
      }
    }
  }

  @Test
  void a_node_that_demands_passwords_is_not_insecure() throws Exception {
    assertReports(
        Ignite.persistent(newest(), directory)
            .with("node.authenticationEnabled=true", "storage.walMode=BACKGROUND"),
        "{configuration: {insecure: false, walMode: 'Background'}}");
  }

  @Test
  void a_node_whose_connector_for_rest_has_keys_of_its_own_is_not_insecure() throws Exception {
    var keys = Certificate.createIn(directory);
    var server = server(newest(), directory).with("node.connectorConfiguration.sslEnabled=true");
    for (var store : List.of("restKeys.keyStore", "restKeys.trustStore")) {
      server.with(store + "FilePath=" + keys, store + "Password=" + Certificate.PASSWORD);
    }
    assertReports(server, "{configuration: {insecure: false, enableRestConnector: true}}");
  }
}
