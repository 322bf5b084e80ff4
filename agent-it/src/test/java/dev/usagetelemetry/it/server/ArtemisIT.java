package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import java.io.IOException;
import org.junit.jupiter.api.Test;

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
}
