package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs unmodified Apache ZooKeeper from its published artifacts. */
class ZooKeeperIT extends ServerTrial<ZooKeeper> {

  ZooKeeperIT() {
    super("zookeeper", "alone", 3, ZooKeeper::alone);
  }

  @Override
  void use(RunningServer<ZooKeeper> node) throws Exception {
    try (var client = node.server().client()) {
      client.execute("create /PLANTED-a");
      client.execute("create-ephemeral /PLANTED-b");
      client.execute("watch /PLANTED-a");
      node.awaitNext(
          """
          {znodes: {count: 7, ephemeralCount: 1}, watches: {count: 1},
           sessions: {count: 1, connectionCount: 1}}
          """);
      client.execute("delete /PLANTED-a");
      client.execute("close");
    }
    node.awaitNext(
        "{znodes: {count: 5, ephemeralCount: 0}, watches: {count: 0}, sessions: {count: 0}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void an_ensemble_elects_loses_and_replaces_its_leader(Run run) throws Exception {
    try (var ensemble = Cluster.start(ZooKeeper.ensemble(run, directory, 3, 0))) {
      var lost = ensemble.awaitLeader();
      var others = ensemble.without(lost);
      lost.awaitRole("leader");
      for (var node : others.nodes()) {
        node.awaitRole("follower");
      }

      lost.process().kill();
      others.awaitAll("{database: {epochNumber: 2}, cluster: {leaderId: '<member Leader>'}}");
      var leader = others.awaitLeader();
      leader.awaitNext("{gossip: '<members Leader Follower Dead>'}");

      try (var client = others.withState("Follower").server().client()) {
        client.execute("create-ephemeral /PLANTED-c");
        others.awaitAll("{sessions: {count: 1}, znodes: {ephemeralCount: 1}}");
      }
      leader.assertPromisesKeptToTheEnd();
      var last = others.without(leader).node(0);
      last.awaitRole("looking");
      last.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void a_leader_and_its_observer_report_how_they_are_protected() throws Exception {
    var keys = Certificate.createIn(directory);
    var servers = ZooKeeper.ensemble(newest(), directory, 1, 1);
    for (var server : servers) {
      server.withKeys(keys).withQuorumSasl().with("sslQuorum=TRUE", "standaloneEnabled=false");
      server.with("reconfigEnabled=True", "localSessionsEnabled=TRUE");
    }
    servers.get(0).with("quorum.auth.learnerRequireSasl=true");
    try (var leader = RunningServer.launch(servers.get(0).withoutPlainPort());
        var observer = RunningServer.launch(servers.get(1).with("client.portUnification=TRUE"))) {
      observer.awaitNext(
          """
          {cluster: {nodeState: 'ReadOnlyReplica'}, gossip: '<members Leader ReadOnlyReplica>',
           configuration: {insecure: false, plainListener: true, tls: true, quorumSasl: false}}
          """);
      leader.awaitNext(
          """
          {gossip: '<members Leader ReadOnlyReplica>',
           configuration: {clusterSize: 1, observerCount: 1, insecure: false, plainListener: false,
             tls: true, quorumTls: true, quorumSasl: true, reconfiguration: true,
             localSessions: true, transport: 'Netty'}}
          """);
      leader.assertNothingLeftOutOrLeaked();
      observer.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void an_old_release_reports_whether_it_is_insecure_and_who_leads() throws Exception {
    var old = Run.of("3.5.9");
    assertReports(
        server(old, directory.resolve("open")),
        "{version: '3.5.9', configuration: {insecure: true, adminServer: true}, znodes: {count: 5}}");
    assertReports(
        server(old, directory.resolve("closed")).with("sessionRequireClientSASLAuth=true"),
        "{configuration: {insecure: false}}");
    try (var ensemble = Cluster.start(ZooKeeper.ensemble(old, directory, 2, 0))) {
      ensemble.awaitAll(
          "{cluster: {leaderId: '<member Leader>'}, gossip: '<members Leader Follower>'}");
    }
  }

  @Test
  void a_server_that_demands_authentication_is_not_insecure_without_tls() throws Exception {
    assertReports(
        server(newest(), directory)
            .with("enforce.auth.enabled=TRUE", "enforce.auth.schemes=digest"),
        "{configuration: {insecure: false, tls: false}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void a_standalone_server_with_optional_sasl_is_not_insecure_and_cannot_be_reconfigured(Run run)
      throws Exception {
    assertReports(
        server(run, directory).withClientSasl().with("reconfigEnabled=true"),
        "{configuration: {insecure: false, tls: false, reconfiguration: false}}");
  }
}
