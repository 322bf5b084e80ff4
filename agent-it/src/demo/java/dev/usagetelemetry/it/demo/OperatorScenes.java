package dev.usagetelemetry.it.demo;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;

/** What an operator sees: the disclosure, each message, and an opt-out that holds. */
final class OperatorScenes {

  private static final String SETTINGS = "first-report=PT3S,interval=PT2S,endpoint=";
  private static final String NOT_SENT = "Usage telemetry, not sent";

  private final Path directory;
  private final String version;

  OperatorScenes(Path directory, String version) {
    this.directory = directory;
    this.version = version;
  }

  Scene sending() throws Exception {
    var broker = new DemoBroker(version, directory.resolve("sending"));
    try (var receiver = Receiver.ofTheAgent(new JavaCommand(directory), directory);
        var process = broker.kafka().command().agent(SETTINGS + receiver.url()).start()) {
      broker.kafka().awaitUp(process);
      var first = receiver.awaitAny();
      try (var clients = new KafkaClients(broker.kafka().bootstrap())) {
        clients.createTopic("a-name-that-nobody-needs-to-know");
      }
      var next = receiver.awaitNext("{topics: {count: 1}}");
      return new Scene(
          """

          >>> Kafka %s has -javaagent in JAVA_TOOL_OPTIONS. Its operator reads in server.log:
          %s

          >>> The first message follows there, in this demo after 3 seconds instead of an hour:
          %s

          >>> This has arrived at "java -jar usage-telemetry-agent.jar receive":
          %s

          >>> A user creates a topic. The next message counts it, but does not name it:
          "topics":%s
          """
              .formatted(
                  version,
                  broker.awaitLogged("collects usage data"),
                  broker.awaitLogged("Sending usage telemetry"),
                  first,
                  next.get("topics")),
          "An unchanged Kafka %s disclosed the telemetry, then logged and sent its messages.\n"
              .formatted(version));
    }
  }

  Scene optingOut() throws IOException {
    var broker = new DemoBroker(version, directory.resolve("opted-out"));
    broker.kafka().variable("KAFKA_TELEMETRY_OPTOUT", "true");
    try (var receiver = new Receiver();
        var process = broker.kafka().command().agent(SETTINGS + receiver.url()).start()) {
      broker.kafka().awaitUp(process);
      // By the second message, the first one would have arrived.
      Wait.until(NOT_SENT, () -> broker.logged(NOT_SENT).size() >= 2);
      if (!receiver.bodies().isEmpty()) {
        throw new IllegalStateException("Sent despite the opt-out: " + receiver.bodies());
      }
      return new Scene(
          """

          >>> Another operator has set KAFKA_TELEMETRY_OPTOUT=true, and nothing arrives:
          %s
          %s
          """
              .formatted(
                  broker.awaitLogged("You have opted out"),
                  broker.awaitLogged(NOT_SENT).lines().findFirst().orElseThrow() + " ..."),
          "With KAFKA_TELEMETRY_OPTOUT=true, it sent nothing.\n");
    }
  }
}
