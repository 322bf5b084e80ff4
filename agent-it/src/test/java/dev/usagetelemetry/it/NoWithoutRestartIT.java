package dev.usagetelemetry.it;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.SystemCalls;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A running Kafka gets a no, and {@code strace} shows that it no longer contacts the endpoint. */
@Tag("full")
class NoWithoutRestartIT {

  private static final String ALLOW = "mode=allow\nproducts=kafka\n";
  private static final String LOOKUP = ".*(/etc/hosts|nscd|systemd/resolve|htons\\(53\\)).*";

  @TempDir Path directory;

  @Test
  void the_command_optout_stops_the_next_message() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory);
    try (var receiver = new Receiver();
        var broker = startAndAwaitMessages(kafka, receiver)) {

      assertThat(AgentTool.in(directory).succeed("optout %s", broker.pidOfJvm()))
          .contains("until it is restarted", "KAFKA_TELEMETRY_OPTOUT=true");

      assertNoContactDuring(3, "not sent, since you have opted out", kafka, receiver);
      assertThat(kafka.serverLog()).containsOnlyOnce("nothing is sent until the restart");
    }
  }

  @Test
  void a_stricter_policy_stops_the_next_message() throws Exception {
    var kafka =
        Kafka.alone(TestedVersions.newest("kafka"), directory)
            .variable("USAGE_TELEMETRY_POLICY", policy(ALLOW).toString());
    try (var receiver = new Receiver();
        var broker = startAndAwaitMessages(kafka, receiver)) {
      policy(ALLOW + "sections=version");
      assertThat(receiver.awaitNext(message -> !message.has("environment")).propertyNames())
          .containsExactly("version");

      var forbidden = "not sent, by the policy of your organization";
      policy("mode=log-only");
      assertThat(status(broker)).contains("Consent    forbidden by the policy");
      Wait.until("an unsent message", () -> kafka.serverLog().contains(forbidden));
      assertNoContactDuring(3, forbidden, kafka, receiver);

      policy(ALLOW);
      receiver.awaitNext(message -> message.has("environment"));

      var off = "the policy of your organization has switched the agent off until the restart";
      policy("mode=off");
      Wait.until("the last line", () -> kafka.serverLog().contains(off));
      var before = contacts(receiver);
      Wait.until(
          "the end of the agent's thread",
          () -> !broker.tool("jstack", broker.pidOfJvm()).contains("\"usage-telemetry\""));
      policy(ALLOW);
      assertThat(status(broker))
          .contains("forbidden by the policy", "Next       none")
          .contains("only a restart brings the messages back");
      assertThat(contacts(receiver)).isEqualTo(before);
      assertThat(OurLines.in(kafka.serverLog())).last().asString().contains(off);
    }
  }

  /** The endpoint has a name, which the JVM does not cache, so that each message needs a lookup. */
  private JavaProcess startAndAwaitMessages(Kafka kafka, Receiver receiver) throws IOException {
    SystemCalls.assertStraceIsAvailable();
    var endpoint = receiver.url().replace("127.0.0.1", "localhost");
    var broker =
        kafka
            .option("-Dsun.net.inetaddr.ttl=0")
            .commandWithAgent("first-report=PT1S,interval=PT2S,endpoint=" + endpoint)
            .under("strace", "-f", "--seccomp-bpf", "-qq", "-e", "trace=network,openat")
            .under("-o", directory.resolve("strace.txt").toString())
            .start();
    kafka.awaitUp(broker);
    Wait.until("two messages", () -> receiver.bodies().size() >= 2);
    var before = contacts(receiver).size();
    var sent = receiver.bodies().size();
    Wait.until("two more messages", () -> receiver.bodies().size() >= sent + 2);
    assertThat(contacts(receiver).stream().skip(before))
        .as("the trace of a server that sends")
        .anyMatch(call -> call.matches(LOOKUP))
        .anyMatch(call -> !call.matches(LOOKUP));
    return broker;
  }

  private void assertNoContactDuring(int messages, String heading, Kafka kafka, Receiver receiver)
      throws IOException {
    var before = contacts(receiver);
    var logged = kafka.serverLog().split(heading, -1).length;
    Wait.until(
        "unsent messages", () -> kafka.serverLog().split(heading, -1).length >= logged + messages);
    assertThat(contacts(receiver)).isEqualTo(before);
  }

  /** Returns the system calls so far that look up any name or connect to the endpoint. */
  private List<String> contacts(Receiver receiver) throws IOException {
    var port = "htons(" + URI.create(receiver.url()).getPort() + ")";
    return Files.readAllLines(directory.resolve("strace.txt")).stream()
        .filter(call -> call.matches(LOOKUP) || call.contains(port))
        .toList();
  }

  private Path policy(String text) throws IOException {
    var next = Files.writeString(directory.resolve("next"), text);
    return Files.move(next, directory.resolve("policy.properties"), ATOMIC_MOVE);
  }

  private String status(JavaProcess broker) throws IOException {
    return AgentTool.in(directory).succeed("status %s", broker.pidOfJvm());
  }
}
