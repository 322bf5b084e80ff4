package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.SystemCalls;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After an opt-out, or without an endpoint, nothing leaves the process, as seen from outside. */
class OptOutIT {

  @TempDir Path directory;

  /**
   * The stand-in store contacts nobody, so any contact would be the agent's. The control with an
   * endpoint shows that the trace would catch one. (The JDK's network library opens and closes
   * sockets when it is loaded, to check for IPv6.)
   */
  @ParameterizedTest
  @Tag("full")
  @CsvSource({
    "opted out,EVENTSTORE_TELEMETRY_OPTOUT,true,true",
    "no endpoint,UNRELATED,x,false",
  })
  void contacts_nobody_and_looks_up_no_names(
      String state, String variable, String value, boolean withEndpoint) throws Exception {
    var store = new EventStore(directory);
    var endpoint = withEndpoint ? ",endpoint=https://telemetry.example.com/" : "";
    var command = store.command(EventStore.settings(endpoint)).variable(variable, value);
    var calls = SystemCalls.traceCommand(command, directory);
    try (var process = store.start(command)) {
      awaitMessages(store, 2);
      stop(process);
    }
    assertThat(calls.portsContacted()).as(state).isEmpty();
    assertThat(store.log()).contains("not sent");

    var plain = new EventStore(directory.resolve("plain"));
    var without = plain.command("").variable("USAGE_TELEMETRY_DISABLED", "true");
    var callsWithout = SystemCalls.traceCommand(without, directory.resolve("plain"));
    try (var process = plain.start(without)) {
      stop(process);
    }
    assertThat(calls.nameServiceCalls()).isEqualTo(callsWithout.nameServiceCalls());
  }

  @Test
  @Tag("full")
  void the_trace_would_show_a_connection() throws Exception {
    var store = new EventStore(directory);
    try (var receiver = new Receiver()) {
      var command = store.command(receiver);
      var calls = SystemCalls.traceCommand(command, directory);
      try (var process = store.start(command)) {
        receiver.awaitAny();
        stop(process);
      }
      assertThat(calls.portsContacted()).contains(java.net.URI.create(receiver.url()).getPort());
    }
  }

  /** Kafka connects to itself. It may contact only its own ports, as without the agent. */
  @Test
  @Tag("full")
  void an_opted_out_broker_contacts_its_own_ports_only() throws Exception {
    var kafka =
        Kafka.alone(TestedVersions.newest("kafka"), directory)
            .variable("KAFKA_TELEMETRY_OPTOUT", "true");
    try (var receiver = new Receiver()) {
      var command =
          kafka.commandWithAgent("first-report=PT1S,interval=PT2S,endpoint=" + receiver.url());
      var calls = SystemCalls.traceCommand(command, directory);
      try (var process = command.start()) {
        kafka.awaitUp(process);
        Wait.until(() -> count(kafka.serverLog(), "Usage telemetry, not sent") >= 2);
        assertThat(process.isAlive()).isTrue();
      }
      assertThat(receiver.bodies()).isEmpty();
      assertThat(calls.portsContacted())
          .isNotEmpty()
          .doesNotContain(53, java.net.URI.create(receiver.url()).getPort());
    }
    assertThat(kafka.serverLog()).contains("You have opted out").contains("  \"version\": \"");
  }

  @Test
  void an_opted_out_server_logs_its_messages_and_sends_none() throws Exception {
    assertOutcome("EVENTSTORE_TELEMETRY_OPTOUT", "true", "out");
  }

  @ParameterizedTest
  @Tag("full")
  @CsvSource({
    "EVENTSTORE_TELEMETRY_OPTOUT,TRUE,out",
    "EVENTSTORE_TELEMETRY_OPTOUT,1,out",
    "EVENTSTORE_TELEMETRY_OPTOUT,yes,out",
    "EVENTSTORE_TELEMETRY_OPTOUT,on,out",
    "EVENT_STORE_TELEMETRY_OPTOUT,true,out",
    "DO_NOT_TRACK,1,out",
    "USAGE_TELEMETRY_OPTOUT,true,out",
    "EVENTSTORE_TELEMETRY_OPTOUT,maybe,warned",
    "EVENTSTORE_TELEMETRY_OPTOUT,false,in",
    "EVENTSTORE_TELEMETRY_OPTOUT,0,in",
    "EVENTSTORE_TELEMETRY_OPTOUT,'',warned",
  })
  void obeys_each_opt_out_value_as_documented(String variable, String value, String outcome)
      throws Exception {
    assertOutcome(variable, value, outcome);
  }

  private void assertOutcome(String variable, String value, String outcome) throws Exception {
    var store = new EventStore(directory);
    try (var receiver = new Receiver();
        var process = store.start(store.command(receiver).variable(variable, value))) {
      awaitMessages(store, 1);
      if (outcome.equals("in")) {
        receiver.awaitAny();
        assertThat(store.log())
            .contains("To opt out, set the environment variable EVENTSTORE_TELEMETRY_OPTOUT");
      } else {
        assertThat(store.log()).contains("You have opted out by setting");
        assertThat(store.log()).contains(variable);
        awaitMessages(store, 2);
        assertThat(receiver.bodies()).isEmpty();
      }
      assertThat(store.log().contains("neither true nor false"))
          .isEqualTo(outcome.equals("warned"));
      assertThat(process.isAlive()).isTrue();
    }
  }

  private static void stop(JavaProcess process) throws IOException {
    process.say("stop");
    process.awaitExit();
  }

  private static void awaitMessages(EventStore store, int messages) {
    Wait.until(() -> count(store.log(), "\n  \"uptime\": \"") >= messages);
  }

  private static int count(String text, String part) {
    return text.split(java.util.regex.Pattern.quote(part), -1).length - 1;
  }
}
