package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.AgentPromises;
import dev.usagetelemetry.it.assertion.ExpectedMessage;
import dev.usagetelemetry.it.assertion.Messages;
import dev.usagetelemetry.it.assertion.WarningsOnly;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.Wait;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs unmodified Apache Kafka from its published artifacts. */
public class KafkaIT {

  private static final String SOON = "first-report=PT2S,interval=PT3S,endpoint=";

  @TempDir Path directory;

  @Test
  void discloses_logs_and_sends_the_usage_of_a_broker() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory);
    try (var receiver = new Receiver();
        var process = kafka.start(SOON + receiver.url());
        var clients = new KafkaClients(kafka.bootstrap())) {
      receiver.awaitMatch(ExpectedMessage.of(kafka, "alone"));

      clients.createTopic("PLANTED-topic-a");
      clients.createTopic("PLANTED-topic-b");
      receiver.awaitNext("{topics: {count: 2}}");
      // On Windows, Kafka cannot delete a topic, with or without the agent.
      if (!OS.WINDOWS.isCurrentOs()) {
        clients.deleteTopic("PLANTED-topic-b");
        receiver.awaitNext("{topics: {count: 1}}");
      }

      AgentPromises.assertPromisesKept(kafka, process, receiver);
      assertThat(kafka.serverLog()).contains("KAFKA_TELEMETRY_OPTOUT to true");
      AgentPromises.assertEndsCleanly(process);
    }
  }

  /**
   * Notices a built-in section that is too slow for the agent's real timeouts. Any complete message
   * will do, since a busy machine can delay a section of the others.
   */
  @Test
  @Tag("full")
  void sends_a_complete_message_within_the_real_timeouts() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory);
    try (var receiver = new Receiver();
        var process = kafka.commandWithAgent(SOON + receiver.url()).withRealTimeouts().start()) {
      kafka.awaitUp(process);
      receiver.awaitMatch(ExpectedMessage.of(kafka, "alone"));
    }
  }

  @Test
  @Tag("full")
  void sends_only_visible_messages_if_the_log_drops_info() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory).loggingWarningsOnly();
    WarningsOnly.assertShownOrNotSent(directory, kafka);
  }

  @Test
  @Tag("full")
  void reports_separate_broker_and_controller_roles() throws Exception {
    var nodes = Kafka.apart(TestedVersions.newest("kafka"), directory);
    nodes.get(1).set("default.replication.factor", "3");
    try (var ofController = new Receiver();
        var ofBroker = new Receiver();
        var controller = nodes.get(0).commandWithAgent(SOON + ofController.url()).start();
        var broker = nodes.get(1).start(SOON + ofBroker.url());
        var clients = new KafkaClients(nodes.get(1).bootstrap())) {
      var fromController = ofController.awaitNext(message -> message.at("/gossip").size() == 2);
      var fromBroker = ofBroker.awaitNext(message -> message.at("/gossip").size() == 2);
      assertThat(fromController.at("/cluster/nodeState").asString()).isEqualTo("Leader");
      assertThat(fromController.at("/configuration/brokerRole").asBoolean()).isFalse();
      assertThat(fromController.at("/configuration/controllerRole").asBoolean()).isTrue();
      assertThat(fromController.has("persistentSubscriptions")).isFalse();
      var ofBrokers =
          new String[] {"autoCreateTopics", "enableClassicGroupProtocol", "tieredStorage"};
      assertThat(Messages.keys(fromController.at("/configuration"))).doesNotContain(ofBrokers);
      assertThat(Messages.keys(fromBroker.at("/configuration")))
          .contains(ofBrokers)
          .doesNotContain("defaultReplicationFactor");
      assertThat(fromController.at("/configuration/defaultReplicationFactor").asInt())
          .as("the factor that Kafka applies, whatever the broker has set")
          .isEqualTo(clients.replicasOfANewTopic("orders"));
      assertThat(fromBroker.at("/cluster/nodeState").asString()).isEqualTo("ReadOnlyReplica");
      assertThat(fromBroker.at("/cluster/leaderId"))
          .isEqualTo(fromController.at("/cluster/nodeId"));
      assertThat(Messages.keys(fromBroker.at("/gossip")))
          .containsExactlyInAnyOrderElementsOf(Messages.keys(fromController.at("/gossip")));
      assertThat(controller.isAlive() && broker.isAlive()).isTrue();
    }
  }

  @Test
  @Tag("full")
  void sigterm_ends_kafka_as_fast_as_without_the_agent() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory);
    Duration with;
    Duration without;
    try (var process = kafka.start("first-report=PT1S,interval=PT1S")) {
      var disclosed = "Nothing is sent, since no endpoint is set.";
      process.awaitOnConsole(disclosed);
      // Checks this now: when Kafka stops, Log4j stops first, and a late logger overwrites the
      // file.
      Wait.until(() -> kafka.serverLog().contains(disclosed));
      assertThat(kafka.serverLog()).containsOnlyOnce(disclosed);
      with = process.terminate();
    }
    try (var process = kafka.variable("USAGE_TELEMETRY_DISABLED", "true").start("")) {
      without = process.terminate();
    }
    assertThat(with).isLessThan(without.plusSeconds(3));
  }
}
