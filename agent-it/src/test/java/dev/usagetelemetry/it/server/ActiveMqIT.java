package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Apache ActiveMQ Classic: alone, as master and slave, in a network, and from the distribution. */
class ActiveMqIT extends ServerTrial<ActiveMq> {

  ActiveMqIT() {
    super("activemq", "alone", 2, ActiveMq::alone);
  }

  @Test
  void so_does_a_distribution_whose_jars_are_in_a_class_loader_of_its_own() throws Exception {
    assertFollowsItsUsers(server(Run.of(ActiveMq.DISTRIBUTED), directory));
  }

  @Override
  void use(RunningServer<ActiveMq> node) throws Exception {
    var subscription = "activemq.subscriptionName:PLANTED-subscription";
    try (var client = node.server().client()) {
      client.send("SEND", "destination:/queue/PLANTED-queue");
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
}
