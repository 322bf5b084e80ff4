package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Json;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.assertion.Planted;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EventStore;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With its own profile, a server that is not Kafka sends the reference message, key for key. */
class ReferenceMessageIT {

  @TempDir Path directory;

  @Test
  void the_stand_in_store_sends_the_reference_message() throws Exception {
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process = store.startReportingTo(receiver)) {
      var message = receiver.awaitAny();
      var reference = Json.file(Built.referenceMessage());
      ExpectedMessage.again(reference, true).assertMatches(message);
      for (var fact : reference.get("environment").properties()) {
        assertThat(message.get("environment").path(fact.getKey()).getNodeType())
            .as(fact.getKey())
            .isEqualTo(fact.getValue().getNodeType());
      }
      assertThat(message.at("/gossip").get(message.at("/cluster/nodeId").asString()).asString())
          .isEqualTo("Leader");
      assertThat(message.at("/uptime").asString()).matches("\\d\\d:\\d\\d:\\d\\d(\\.\\d{7})?");
      assertThat(process.isAlive()).isTrue();
    }
  }

  @Test
  void counts_and_roles_follow_changes_in_the_store() throws Exception {
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process = store.startReportingTo(receiver)) {
      receiver.awaitAny();
      process.say("project start PLANTED-projection");
      process.say("subscribe PLANTED-stream PLANTED-group");
      // A message that is read during a change can show only a part of that change.
      receiver.awaitNext(
          """
          {projections: {customProjectionCount: 1, totalRunningCount: 6},
           persistentSubscriptions: {count: 1}}
          """);
      process.say("subscribe PLANTED-other PLANTED-group");
      receiver.awaitNext("{persistentSubscriptions: {count: 2}}");
      process.say("unsubscribe PLANTED-stream PLANTED-group");
      receiver.awaitNext("{persistentSubscriptions: {count: 1}}");

      process.say("lose-leader");
      receiver.awaitNext(
          "{cluster: {nodeState: 'Follower', leaderId: '00000000-0000-0000-0000-000000000000'}}");
      Planted.assertNotInMessages(receiver.bodies());
    }
  }
}
