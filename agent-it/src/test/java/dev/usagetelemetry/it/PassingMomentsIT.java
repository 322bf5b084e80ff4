package dev.usagetelemetry.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Broker;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens at one moment, such as a scrape or a busy server, decides nothing for good. */
@Tag("full")
class PassingMomentsIT {

  private static final String HANGS = "the switch hangs";

  private final int exporterPort = Ports.free(1).get(0);

  @TempDir Path directory;

  @Test
  void a_scrape_of_jmx_exporter_does_not_ask_the_server() throws Exception {
    try (var receiver = new Receiver();
        var broker = Broker.start(command(Broker.USES, "PT1H", receiver).option(exporter()))) {
      receiver.awaitAny();
      broker.say("late");
      broker.awaitOnConsole("done: late");

      assertThat(scrape()).contains("consent{state=\"nobody has opted out\"}");
      assertThat(broker.console()).doesNotContain(HANGS);
    }
  }

  @Test
  void messages_resume_once_a_switch_answers_again() throws Exception {
    try (var receiver = new Receiver();
        var broker =
            Broker.start(
                command(Broker.USES, "PT1S", receiver).option(exporter()).withRealTimeouts())) {
      receiver.awaitAny();
      broker.say("late");
      broker.awaitOnConsole(HANGS);
      broker.awaitOnConsole("(took too long), which counts as opted out:");
      var sent = receiver.bodies().size();
      assertThat(scrape()).contains("opted out, since the agent cannot read statistics");
      assertThat(receiver.bodies()).hasSize(sent);

      broker.say("true");

      receiver.awaitNext(message -> true);
      assertThat(scrape()).contains("nobody has opted out");
    }
  }

  @Test
  void a_no_that_comes_after_the_deadline_still_counts() throws Exception {
    try (var receiver = new Receiver();
        var broker = Broker.start(command(Broker.USES, "PT1S", receiver).withRealTimeouts())) {
      receiver.awaitAny();
      broker.say("late no");
      broker.awaitOnConsole(HANGS);
      broker.awaitOnConsole("(took too long), which counts as opted out:");
      var sent = receiver.bodies().size();

      broker.say("true");

      broker.awaitOnConsole("not sent, since you have opted out by setting statistics");
      assertThat(receiver.bodies()).hasSize(sent);
    }
  }

  @Test
  void the_first_message_has_its_ids_although_cryptography_takes_seconds_to_load()
      throws Exception {
    var message =
        """
        "message": { "cluster": { "nodeId": { "id": "server.statistics" } } }
        """;
    try (var receiver = new Receiver();
        var broker =
            Broker.start(
                command(message, "PT1H", receiver)
                    .option("-DslowCryptography=true")
                    .withRealTimeouts())) {
      assertThat(receiver.awaitAny().at("/cluster").has("nodeId")).as(broker.console()).isTrue();
    }
  }

  @Test
  void a_deprecated_use_is_logged_before_the_next_message_and_still_counted_in_it()
      throws Exception {
    var message =
        """
        "message": { "deliveries": { "count": "deliveries", "deprecated": { "removal": "3.0" } } }
        """;
    try (var receiver = new Receiver();
        var broker = Broker.start(command(message, "PT1H", receiver))) {
      receiver.awaitAny();

      broker.say("million");

      broker.awaitOnConsole("done: million");
      broker.awaitOnConsole("uses a deprecated feature: deliveries. To be removed in 3.0.");
      assertThat(AgentTool.in(directory).succeed("preview %s", broker.pidOfJvm()))
          .contains("\"deliveries\": 1000000");
      assertThat(broker.console()).containsOnlyOnce("uses a deprecated feature");
      assertThat(receiver.bodies()).hasSize(1);
    }
  }

  private JavaCommand command(String message, String interval, Receiver receiver)
      throws IOException {
    var settings = "first-report=PT1S,interval=" + interval + ",endpoint=" + receiver.url();
    return Broker.command(directory, message, "true", settings);
  }

  /** It reads every attribute of every bean, and shows the one that its rule names. */
  private String exporter() throws IOException {
    var folder =
        Artifacts.folder(
            "attached-JMX_EXPORTER", "io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1");
    var rules =
        Files.writeString(
            directory.resolve("exporter.yaml"),
            """
            rules:
              - pattern: 'dev.usagetelemetry<.*><>Consent: (.*)'
                name: consent
                value: 1
                labels: {state: $1}
            """);
    return "-javaagent:%s=127.0.0.1:%s:%s"
        .formatted(folder.resolve("jmx_prometheus_javaagent-1.0.1.jar"), exporterPort, rules);
  }

  private String scrape() throws IOException {
    try (var in =
        URI.create("http://127.0.0.1:" + exporterPort + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
