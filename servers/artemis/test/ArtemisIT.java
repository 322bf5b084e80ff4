package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Certificate;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Apache ActiveMQ Artemis: from the distribution, embedded, and a pair with a shared store. */
class ArtemisIT extends ServerTrial<Artemis> {

  ArtemisIT() {
    super("artemis", "alone", 2, Artemis::alone);
  }

  @Test
  void so_does_a_distribution_whose_jars_are_in_a_class_loader_of_its_own() throws Exception {
    assertFollowsItsUsers(server(Run.of(Artemis.DISTRIBUTED), directory));
  }

  @Override
  Path files(String version) throws IOException {
    return Artemis.files(version);
  }

  @Override
  void use(RunningServer<Artemis> node) throws Exception {
    var server = node.server();
    try (var client = server.client()) {
      client.send("SEND", "destination:PLANTED-queue", "destination-type:ANYCAST");
      subscribe(client);
      node.awaitNext("{queues: {count: 4}, persistentSubscriptions: {count: 1, activeCount: 1}}");
    }
    node.awaitNext("{persistentSubscriptions: {count: 1, activeCount: 0}}");
    try (var client = server.client()) {
      subscribe(client);
      client.send("UNSUBSCRIBE", "id:1", "durable-subscription-name:PLANTED-subscription");
    }
    node.awaitNext("{persistentSubscriptions: {count: 0}}");

    server.addDivert();
    node.awaitNext("{projections: {totalRunningCount: 2}}");
    server.removeDivert();
    node.awaitNext("{projections: {totalCount: 1}}");
  }

  private static void subscribe(Stomp client) throws IOException {
    client.send(
        "SUBSCRIBE",
        "id:1",
        "destination:PLANTED-topic",
        "subscription-type:MULTICAST",
        "durable-subscription-name:PLANTED-subscription");
  }

  @Test
  void a_backup_waits_and_takes_over_when_its_primary_is_killed() throws Exception {
    var servers = Artemis.pair(newest(), directory);
    try (var primary = RunningServer.start(servers.get(0));
        var backup = RunningServer.launch(servers.get(1))) {
      var waiting = backup.awaitRole("follower");
      primary.awaitRole("leader");

      primary.process().kill();
      var active = backup.awaitRole("survivor");
      assertThat(active.at("/cluster/nodeId")).isEqualTo(waiting.at("/cluster/nodeId"));
      backup.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void a_broker_without_a_journal_reports_tls_and_the_protocols_of_its_acceptor() throws Exception {
    var tls =
        "sslEnabled=TRUE;keyStorePath=%s;keyStorePassword=%s"
            .formatted(Certificate.createIn(directory), Certificate.PASSWORD);
    var server =
        server(Run.of(Artemis.DISTRIBUTED), directory)
            .accepting("protocols=CORE,AMQP,HORNETQ,MQTT,OPENWIRE;" + tls)
            .inCluster(
                """
                <persistence-enabled>false</persistence-enabled>
                <security-enabled>false</security-enabled>
                """);
    try (var node = RunningServer.start(server)) {
      var message =
          node.awaitNext(
              """
              {cluster: {nodeState: 'Alive'}, gossip: '<members Alive>',
               configuration: {security: false, insecure: false, enableAmqp: true,
                 enableHornetQ: true, enableMqtt: true, enableOpenWire: true, enableStomp: false,
                 persistence: false}}
              """);
      assertThat(message.at("/configuration").has("journalType")).isFalse();
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_bridge_counts_once_and_its_own_queues_and_a_stopped_acceptor_not_at_all()
      throws Exception {
    var servers = Artemis.cluster(Run.of(Artemis.DISTRIBUTED), directory);
    var server = servers.get(0).accepting("protocols=CORE,MQTT").notAccepting("AMQP");
    try (var cluster = Cluster.start(servers)) {
      // Each broker opens a session in the other one, and makes a queue for notifications there.
      cluster.awaitAll(
          "{configuration: {clusterSize: 2}, connections: {sessionCount: '<positive>'}}");
      server.retain("PLANTED-retroactive");
      // The message that is next may have been read before the broker stored anything.
      cluster.node(0).receiver().awaitNext(message -> true);
      cluster
          .node(0)
          .awaitNext(
              """
              {configuration: {acceptorCount: 1, enableAmqp: false, enableMqtt: true},
               persistentSubscriptions: {count: 0}, projections: {totalCount: 1, totalRunningCount: 1},
               queues: {count: 2, temporaryCount: 0, multicastCount: 0},
               connections: {consumerCount: 3}}
              """);
      cluster.node(0).assertNothingLeftOutOrLeaked();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "<replication><primary/></replication>, Replication",
    "<shared-store><colocated><primary/><backup/></colocated></shared-store>, Colocated"
  })
  void it_reports_how_a_backup_would_get_its_data(String policy, String token) throws Exception {
    var settings = "<journal-type>MAPPED</journal-type><ha-policy>" + policy + "</ha-policy>";
    assertReports(
        server(newest(), directory).inCluster(settings),
        "{configuration: {highAvailability: '%s', journalType: 'Mapped'}}".formatted(token));
  }
}
