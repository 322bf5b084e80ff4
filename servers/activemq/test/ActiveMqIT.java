package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.Certificate;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Apache ActiveMQ Classic: alone, as master and slave, in a network, and from the distribution. */
class ActiveMqIT extends ServerTrial<ActiveMq> {

  ActiveMqIT() {
    super("activemq", "alone", 2, ActiveMq::alone);
  }

  @Test
  void so_does_a_distribution_whose_jars_are_in_a_class_loader_of_its_own() throws Exception {
    assertFollowsItsUsers(distribution());
  }

  private ActiveMq distribution() throws IOException {
    return server(Run.of(ActiveMq.DISTRIBUTED), directory);
  }

  @Test
  void it_reports_tls_and_only_the_protocols_that_a_connector_detects() throws Exception {
    var keys =
        "<sslContext><sslContext keyStore='%s' keyStorePassword='%s'/></sslContext>"
            .formatted(Certificate.createIn(directory).toUri(), Certificate.PASSWORD);
    assertReports(
        distribution()
            .listeningOn("auto+ssl://127.0.0.1:PORT?auto.protocols=amqp")
            .with("persistent='false' useJmx='false' advisorySupport='false'", keys),
        """
        {cluster: {nodeState: 'Single'}, gossip: '<members Single>',
         configuration: {insecure: false, authentication: false, enableAmqp: true,
           enableMqtt: false, enableOpenWire: false, enableStomp: false, enableJmx: false,
           advisories: false, store: 'Memory'}}
        """);
  }

  @Test
  void it_reports_passwords_and_the_protocols_of_a_web_socket() throws Exception {
    var stores =
        """
        <persistenceAdapter><mKahaDB directory='PLANTED-stores'><filteredPersistenceAdapters>
          <filteredKahaDB><persistenceAdapter><kahaDB/></persistenceAdapter></filteredKahaDB>
        </filteredPersistenceAdapters></mKahaDB></persistenceAdapter>
        """;
    var server =
        distribution()
            .listeningOn("ws://127.0.0.1:PORT")
            .with("schedulerSupport='true'", stores + passwords(false));
    try (var node = RunningServer.start(server)) {
      assertThat(server.webSocketFor("amqp")).isEqualTo("amqp");
      node.awaitNext(
          """
          {configuration: {insecure: false, authentication: true, enableAmqp: true,
             enableMqtt: true, enableStomp: true, scheduler: true, store: 'MultiKahaDb'}}
          """);
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @ParameterizedTest
  @MethodSource("runs")
  void an_unknown_plug_in_may_authenticate_and_a_stopped_connector_speaks_nothing(Run run)
      throws Exception {
    try (var node = RunningServer.start(server(run, directory).embeddedWithOwnLogin())) {
      var message = node.awaitNext("{configuration: {enableOpenWire: true, enableStomp: false}}");
      assertThat(message.get("configuration").propertyNames())
          .doesNotContain("insecure", "authentication");
      node.assertNothingLeftOutOrLeaked();
    }
  }

  @Test
  void a_broker_that_admits_anonymous_clients_is_insecure() throws Exception {
    var database =
        """
        <persistenceAdapter><jdbcPersistenceAdapter useLock='false'><dataSource>
          <bean xmlns='http://www.springframework.org/schema/beans' class='org.h2.jdbcx.JdbcDataSource'>
            <property name='URL' value='jdbc:h2:mem:PLANTED;DB_CLOSE_DELAY=-1'/>
          </bean>
        </dataSource></jdbcPersistenceAdapter></persistenceAdapter>
        """;
    // The distribution loads the jars in the folder lib of its base.
    Files.createSymbolicLink(
        directory.resolve("lib"), ServerFiles.of("h2", TestedVersions.newest("h2")));
    assertReports(
        distribution().with("", database + passwords(true)),
        "{configuration: {insecure: true, authentication: false, store: 'Jdbc'}}");
  }

  private static String passwords(boolean anonymous) {
    return """
    <plugins><simpleAuthenticationPlugin anonymousAccessAllowed='%b'><users>
      <authenticationUser username='PLANTED-user' password='PLANTED-password' groups='users'/>
    </users></simpleAuthenticationPlugin></plugins>
    """
        .formatted(anonymous);
  }

  @Override
  void use(RunningServer<ActiveMq> node) throws Exception {
    var subscription = "activemq.subscriptionName:PLANTED-subscription";
    try (var client = node.server().client()) {
      client.send("SEND", "destination:/queue/PLANTED-queue");
      client.send("SEND", "destination:/topic/ActiveMQ.Scheduler.Management");
      client.send("SUBSCRIBE", "id:1", "destination:/queue/PLANTED-queue");
      client.send("SUBSCRIBE", "id:2", "destination:/topic/PLANTED-topic", subscription);
      node.awaitNext(
          """
          {queues: {count: 1, consumerCount: 1}, topics: {count: 1},
           persistentSubscriptions: {count: 1, activeCount: 1}, connections: {count: 1}}
          """);
    }
    node.awaitNext(
        "{persistentSubscriptions: {count: 1, activeCount: 0}, connections: {count: 0}}");
    try (var client = node.server().client()) {
      client.send("UNSUBSCRIBE", "id:2", "destination:/topic/PLANTED-topic", subscription);
    }
    node.awaitNext("{persistentSubscriptions: {count: 0}}");
  }

  @Test
  void a_slave_says_nothing_until_its_master_is_killed() throws Exception {
    var store = directory.resolve("PLANTED-store");
    try (var master =
        RunningServer.start(ActiveMq.withStore(store, newest(), directory.resolve("one")))) {
      master.awaitRole("alone");
      try (var slave =
          RunningServer.launch(ActiveMq.withStore(store, newest(), directory.resolve("two")))) {
        slave.process().awaitOnConsole("slave mode");
        assertThat(slave.process().console()).doesNotContain("Telemetry");
        assertThat(slave.receiver().bodies()).isEmpty();

        master.process().kill();
        slave.awaitRole("alone");
        slave.assertPromisesKeptToTheEnd();
      }
    }
  }

  @Test
  void a_broker_that_connects_to_another_knows_it_while_it_is_there() throws Exception {
    var one = server(newest(), directory.resolve("one"));
    try (var cluster =
        Cluster.startAfterFirst(List.of(one, one.connected(directory.resolve("two"))))) {
      cluster.node(1).awaitRole("networked");
      cluster.node(0).assertPromisesKept();
      cluster.node(0).process().kill();
      cluster
          .node(1)
          .awaitNext(
              """
              {configuration: {clusterSize: 1}, network: {bridgeCount: 0},
               gossip: '<members Leader>'}
              """);
      cluster.node(1).assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void the_hub_of_a_duplex_bridge_counts_it_without_having_a_connector() throws Exception {
    var hub = server(newest(), directory.resolve("hub"));
    try (var cluster =
        Cluster.startAfterFirst(List.of(hub, hub.duplexSpoke(directory.resolve("spoke"))))) {
      cluster.node(0).awaitNext("{network: {connectorCount: 0, bridgeCount: 1}}");
      cluster.node(1).awaitNext("{network: {connectorCount: 1, bridgeCount: 1}}");
      cluster.node(1).process().kill();
      cluster.node(0).awaitNext("{network: {bridgeCount: 0}}");
    }
  }

  @Test
  void a_slave_that_starts_in_the_background_reports_while_it_waits() throws Exception {
    var store = directory.resolve("PLANTED-store");
    var slave = ActiveMq.withStore(store, Run.of(ActiveMq.DISTRIBUTED), directory.resolve("two"));
    try (var master =
            RunningServer.start(ActiveMq.withStore(store, newest(), directory.resolve("one")));
        var waiting = RunningServer.launch(slave.with("startAsync='true'", ""))) {
      waiting.awaitNext("{cluster: {leaderId: '<zero>', nodeState: 'Follower'}}");
      master.process().kill();
      waiting.awaitNext("{cluster: {nodeState: 'Leader'}}");
      waiting.assertNothingLeftOutOrLeaked();
    }
  }
}
