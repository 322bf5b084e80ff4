package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.assertion.AgentPromises;
import dev.usagetelemetry.it.assertion.WarningsOnly;
import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A name server and a broker of Apache RocketMQ, in their own network. */
class RocketMqIT extends ServerTrial<RocketMq.NameServer> {

  RocketMqIT() {
    super("rocketmq", "name-server", 1, RocketMq.NameServer::new);
  }

  @Override
  void use(RunningServer<RocketMq.NameServer> names) throws Exception {
    var server = new RocketMq.Broker(names.server(), directory.resolve("broker"));
    try (var broker = RunningServer.start(server);
        var client = server.client()) {
      broker.awaitRole("broker");
      names.awaitNext("{routes: {brokerCount: 1, clusterCount: 1}}");
      client.execute("send PLANTED-topic");
      // RocketMQ's tools and its dashboard consume in this group.
      client.execute("subscribe PLANTED-topic TOOLS_CONSUMER");
      client.execute("subscribe PLANTED-topic PLANTED-group");
      for (var group : List.of("PLANTED-producers", "CLIENT_INNER", "_INNER_TRACE")) {
        Wait.patiently(group).untilAsserted(() -> client.execute("registered " + group));
      }
      broker.awaitNext(
          """
          {persistentSubscriptions: {count: 1, onlineCount: 1}, topics: {count: 1},
           producers: {groupCount: 1}}
          """);
      client.execute("leave PLANTED-group");
      broker.awaitNext("{persistentSubscriptions: {onlineCount: 0}}");
      client.execute("drop PLANTED-group");
      broker.awaitNext("{persistentSubscriptions: {count: 0}}");
      broker.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void a_synchronous_master_reports_its_settings() throws Exception {
    assertReports(
        broker("brokerRole=SYNC_MASTER", "totalReplicas=2", "inSyncReplicas=2")
            .with("flushDiskType=SYNC_FLUSH", "timerWheelEnable=false")
            .with("autoCreateTopicEnable=FALSE", "autoCreateSubscriptionGroup=no")
            .with("authenticationEnabled=TRUE"),
        """
        {configuration: {insecure: false, authentication: true, autoCreateTopics: false,
           autoCreateGroups: false, synchronousReplication: true, synchronousFlush: true,
           timerMessages: false}}
        """);
  }

  @Test
  void a_synchronous_master_that_needs_only_itself_in_sync_waits_for_no_replica() throws Exception {
    assertReports(
        broker("brokerRole=SYNC_MASTER"),
        "{cluster: {nodeState: 'Leader'}, configuration: {synchronousReplication: false}}");
  }

  @Test
  void a_slave_that_waits_for_a_controller_follows() throws Exception {
    assertReports(
        broker("brokerRole=SLAVE", "enableControllerMode=true", "controllerAddr=127.0.0.1:9878"),
        "{cluster: {nodeState: 'Follower'}, configuration: {controllerMode: true}}");
  }

  @Test
  void a_broker_that_dledger_elects_leads_and_leaves_its_files_and_their_flush_to_dledger()
      throws Exception {
    try (var names = RunningServer.start(server(newest(), directory))) {
      var server =
          new RocketMq.Broker(names.server(), directory.resolve("broker"))
              .with("enableDLegerCommitLog=true", "dLegerGroup=PLANTED-group", "dLegerSelfId=n0")
              .with("dLegerPeers=n0-127.0.0.1:40911", "flushDiskType=SYNC_FLUSH");
      try (var broker = RunningServer.start(server);
          var client = server.client()) {
        Wait.patiently("a leader").untilAsserted(() -> client.execute("send PLANTED-topic"));
        broker.awaitNext(
            """
            {cluster: {nodeState: 'Leader'}, database: {activeChunkNumber: 0},
             configuration: {enableDLedger: true, synchronousReplication: true,
               synchronousFlush: false}}
            """);
        broker.assertNothingLeftOutOrLeaked();
      }
    }
  }

  /** A broker whose name server does not run; it starts all the same. */
  private RocketMq.Broker broker(String... settings) throws IOException {
    return new RocketMq.Broker(server(newest(), directory), directory).with(settings);
  }

  /** Measures a broker, which does the work. */
  @Override
  @Test
  @Tag("footprint")
  void what_the_agent_adds() throws Exception {
    var names = server(newest(), directory);
    try (var process = names.start("");
        var broker = RunningServer.start(new RocketMq.Broker(names, directory.resolve("broker")))) {
      broker.receiver().awaitAny();
      AgentPromises.assertEndsCleanly(broker.process());
      Footprint.measure(
          new RocketMq.Broker(names, directory.resolve("empty")),
          new RocketMq.Broker(names, directory.resolve("ours")),
          2);
      assertThat(process.isAlive()).isTrue();
    }
  }

  @Test
  void with_warnings_only_it_is_shown_on_standard_error_or_not_sent() throws Exception {
    WarningsOnly.assertShownOrNotSent(directory, server(newest(), directory).loggingWarningsOnly());
  }
}
