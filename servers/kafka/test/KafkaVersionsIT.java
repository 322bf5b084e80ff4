package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka in every listed version, its quorum, its consumer groups, and its tools. */
class KafkaVersionsIT extends ServerTrial<Kafka> {

  KafkaVersionsIT() {
    super(
        "kafka",
        "alone",
        3,
        (run, directory) -> Kafka.alone(run.version(), directory).on(run.jdk()));
  }

  @Override
  List<Run> runs() throws IOException {
    return TestedVersions.of("kafka").stream().map(Run::of).toList();
  }

  @Override
  void use(RunningServer<Kafka> node) throws Exception {
    try (var clients = new KafkaClients(node.server().bootstrap())) {
      clients.createTopic("PLANTED-topic");
      node.awaitNext("{topics: {count: 1}}");
      clients.transact("PLANTED-topic", true);
      clients.transact("PLANTED-topic", false);
      // A producer may have to ask more than once.
      node.receiver().awaitMatch(ExpectedMessage.part("{transactions: {Commit: '<positive>'}}"));
      node.receiver().awaitMatch(ExpectedMessage.part("{transactions: {Abort: '<positive>'}}"));
      node.awaitNext("{topics: {count: 1}}");
      // Debezium and Cruise Control give their topics such names.
      clients.createTopic("__PLANTED-heartbeat");
      node.awaitNext("{topics: {count: 2}}");
    }
  }

  @Test
  void it_counts_consumer_groups_by_kind() throws Exception {
    try (var node = RunningServer.start(server(newest(), directory));
        var clients = new KafkaClients(node.server().bootstrap())) {
      clients.createTopic("PLANTED-topic");
      clients.consume("PLANTED-topic", "PLANTED-classic-1", "classic");
      clients.consume("PLANTED-topic", "PLANTED-classic-2", "classic");
      clients.consume("PLANTED-topic", "PLANTED-consumer", "consumer");
      // Kafka refreshes these gauges once a minute.
      node.awaitNext(
          "{persistentSubscriptions: {count: 3, classicCount: 2, consumerCount: 1, shareCount:"
              + " 0}}");
      clients.deleteGroup("PLANTED-classic-2");
      node.awaitNext("{persistentSubscriptions: {count: 2}}");
      node.assertPromisesKept();
    }
  }

  @Test
  void three_nodes_agree_on_pseudonyms_and_follow_their_leader() throws Exception {
    try (var quorum = Cluster.start(Kafka.quorum(newest().version(), directory, 3))) {
      quorum.awaitAll("{configuration: {clusterSize: 3}, gossip: '<members Leader Alive Alive>'}");
      var leader = quorum.awaitLeader();
      quorum.without(leader).awaitAll("{cluster: {nodeState: 'Follower'}}");
      var before = leader.lastMessage();
      for (var node : quorum.nodes()) {
        assertThat(node.lastMessage().at("/cluster/leaderId"))
            .isEqualTo(before.at("/cluster/nodeId"));
        assertThat(node.lastMessage().at("/gossip")).isEqualTo(before.at("/gossip"));
      }
      leader.process().kill();
      var others = quorum.without(leader);
      others.awaitAll(
          "{cluster: {leaderId: '<member Leader>'}, gossip: {'%s': 'Dead'}}"
              .formatted(before.at("/cluster/nodeId").asString()));
      others.awaitLeader();
      for (var node : others.nodes()) {
        assertThat(node.lastMessage().at("/database/epochNumber").asInt())
            .isGreaterThan(before.at("/database/epochNumber").asInt());
        node.assertPromisesKept();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"2.8.2", "3.9.1"})
  void brokers_with_zookeeper_report_their_controller_topics_and_groups(String version)
      throws Exception {
    var zooKeeper = ZooKeeper.alone(Run.newest("zookeeper"), directory.resolve("zookeeper"));
    try (var process = zooKeeper.command().start()) {
      zooKeeper.awaitUp(process);
      var brokers = Kafka.withZooKeeper(version, directory, 2, zooKeeper.address());
      try (var cluster = Cluster.startAfterFirst(brokers);
          var clients = new KafkaClients(brokers.get(1).bootstrap())) {
        var controller = cluster.node(0);
        var before = controller.awaitRole("controller-with-zookeeper");
        var other = cluster.node(1);
        var follower =
            other.awaitNext("{cluster: {nodeState: 'Follower'}, configuration: {clusterSize: 2}}");
        assertThat(follower.at("/gossip")).isEqualTo(before.at("/gossip"));

        controller.process().terminate();
        other.awaitNext(
            """
            {cluster: {nodeState: 'Leader'}, configuration: {brokerCount: 1},
             database: {epochNumber: 2}, gossip: '<members Leader>'}
            """);
        clients.createTopic("PLANTED-topic");
        clients.consume("PLANTED-topic", "PLANTED-group", "classic");
        other.awaitNext(
            "{topics: {count: 1}, persistentSubscriptions: {count: 1, classicCount: 1}}");
        other.assertNothingLeftOutOrLeaked();
        assertThat(OurLines.deprecations(brokers.get(1).serverLog()))
            .singleElement(STRING)
            .startsWith("configuration.zooKeeper")
            .contains("To be removed in 4.0. Migrate to KRaft.");
        if (other.lastMessage().has("requests")) {
          KafkaClients.sendDeprecatedRequest(brokers.get(1).bootstrap());
          other.awaitNext("{requests: {deprecatedVersion: true}}");
        }
      }
    }
  }

  @Test
  void after_an_opt_out_and_without_an_endpoint_it_tells_once_of_a_deprecated_request()
      throws Exception {
    var kafka = Kafka.alone("3.9.1", directory).variable("DO_NOT_TRACK", "1");
    try (var process = kafka.start("first-report=PT1S,interval=PT1S")) {
      Wait.until(() -> kafka.serverLog().contains("\"deprecatedVersion\": false"));
      assertThat(OurLines.deprecations(kafka.serverLog())).isEmpty();

      KafkaClients.sendDeprecatedRequest(kafka.bootstrap());
      Wait.until(() -> kafka.serverLog().split("\"deprecatedVersion\": true", -1).length > 3);

      assertThat(OurLines.deprecations(kafka.serverLog()))
          .singleElement(STRING)
          .startsWith("requests.deprecatedVersion");
      assertThat(AgentTool.in(directory.resolve("tool")).run("status", process.pidOfJvm()).out())
          .containsPattern("Deprecated +requests.deprecatedVersion");
    }
  }

  @Test
  void a_broker_reports_its_tiered_storage() throws Exception {
    var run = newest();
    var tier = directory.resolve("tier");
    ClientSources.compile(run.jdk(), Kafka.classPath(run.version()), "kafka/EmptyTier.java", tier);
    assertReports(
        Kafka.alone(run.version(), directory)
            .set("remote.log.storage.system.enable", "TRUE")
            .set("remote.log.storage.manager.class.name", "planted.EmptyTier")
            .set("remote.log.storage.manager.class.path", tier.toString())
            .set("remote.log.metadata.manager.listener.name", "PLAINTEXT")
            .set("rlmm.config.remote.log.metadata.topic.replication.factor", "1")
            .set("rlmm.config.remote.log.metadata.topic.num.partitions", "1"),
        // The broker has the one partition of its own topic for that storage.
        "{configuration: {tieredStorage: true}, topics: {count: 0, localPartitionCount: 1}}");
  }

  @Test
  void a_controller_and_a_broker_report_their_own_roles_and_settings() throws Exception {
    var keys = Certificate.createIn(directory).toString();
    var servers = Kafka.apart(newest().version(), directory);
    var controller =
        servers
            .get(0)
            .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
            .set("super.users", "User:ANONYMOUS");
    var broker =
        servers
            .get(1)
            .protocol("SSL")
            .set("inter.broker.listener.name", "SSL")
            .set("auto.create.topics.enable", "False");
    for (var store : List.of("ssl.keystore", "ssl.truststore")) {
      broker.set(store + ".location", keys).set(store + ".password", Certificate.PASSWORD);
    }
    try (var cluster = Cluster.start(List.of(controller, broker))) {
      // An authorizer does not make a client prove who it is.
      cluster
          .node(0)
          .awaitNext(
              """
              {configuration: {insecure: true, authorizer: true, brokerRole: false}}
              """);
      cluster
          .node(1)
          .awaitNext(
              """
              {cluster: {nodeState: 'ReadOnlyReplica'},
               configuration: {insecure: false, controllerRole: false, autoCreateTopics: false}}
              """);
      for (var node : cluster.nodes()) {
        node.assertNothingLeftOutOrLeaked();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void tls_between_brokers_does_not_make_a_plain_listener_for_clients_secure(Run run)
      throws Exception {
    var broker = withPlainListenerAndTls(run).set("inter.broker.listener.name", "SSL");
    try (var node = RunningServer.start(broker)) {
      var message = node.awaitNext("{configuration: {brokerRole: true}}");
      assertThat(message.get("configuration").propertyNames()).doesNotContain("insecure");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void tls_for_clients_makes_a_broker_secure_beside_a_plain_listener() throws Exception {
    assertReports(withPlainListenerAndTls(newest()), "{configuration: {insecure: false}}");
  }

  private Kafka withPlainListenerAndTls(Run run) throws IOException {
    var keys = Certificate.createIn(directory).toString();
    var broker = server(run, directory).alsoListening("SSL://127.0.0.1:" + Ports.free(1).get(0));
    for (var store : List.of("ssl.keystore", "ssl.truststore")) {
      broker.set(store + ".location", keys).set(store + ".password", Certificate.PASSWORD);
    }
    return broker;
  }
}
