package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Broker;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A product's own switch for telemetry opts out, and never in. */
@Tag("full")
class OwnSwitchIT {

  private static final String OPTED_OUT =
      "not sent, since you have opted out by setting statistics in broker.conf:";

  @TempDir Path directory;

  @Test
  void the_disclosure_names_it_and_a_later_no_stays_until_the_restart() throws Exception {
    try (var receiver = new Receiver();
        var broker = start("true", receiver, "")) {
      receiver.awaitAny();
      assertThat(broker.console())
          .contains(
              "BROKER_TELEMETRY_OPTOUT to true. You can also turn telemetry off with statistics in broker.conf.");
      broker.say("false");
      broker.awaitOnConsole(OPTED_OUT);
      var sent = receiver.bodies().size();
      broker.say("true");
      broker.awaitOnConsole("done: true");
      var logged = timesLogged(broker);
      Wait.until(() -> timesLogged(broker) > logged + 1);
      assertThat(receiver.bodies()).hasSize(sent);
      assertThat(AgentTool.in(directory).succeed("status %s", broker.pidOfJvm()))
          .contains("opted out by statistics in broker.conf")
          .doesNotContain("Opt out");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false   | ou have opted out by setting statistics in broker.conf
          unknown | the agent cannot read statistics in broker.conf (has no value), which counts as opted out
          failing | (server.sendsStatistics() threw java.lang.IllegalStateException), which counts as opted out
          late    | (took too long), which counts as opted out
          """)
  void anything_but_a_clear_false_sends_nothing_and_says_why(String position, String why)
      throws Exception {
    try (var receiver = new Receiver();
        var broker = start(position, receiver, "")) {
      Wait.until(() -> broker.console().split("\"countedFor\"", -1).length > 2);
      var console = broker.console();
      var firstMessage = console.indexOf("Usage telemetry, not sent");
      assertThat(console.substring(0, firstMessage)).contains(why);
      assertThat(console.substring(firstMessage)).contains(why).doesNotContain("SECRET");
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  @Test
  void a_switch_that_is_on_is_no_opt_in() throws Exception {
    try (var receiver = new Receiver();
        var broker = start("true", receiver, ",consent=opt-in")) {
      broker.awaitOnConsole("\"countedFor\"");
      assertThat(broker.console()).contains("Nothing is sent unless you opt in");
      assertThat(receiver.bodies()).isEmpty();
    }
  }

  private JavaProcess start(String position, Receiver receiver, String more) throws IOException {
    var settings = "first-report=PT1S,interval=PT1S,endpoint=" + receiver.url() + more;
    var command = Broker.command(directory, Broker.USES, position, settings);
    return Broker.start(position.equals("late") ? command.withRealTimeouts() : command);
  }

  private static int timesLogged(JavaProcess broker) {
    return broker.console().split(OPTED_OUT, -1).length - 1;
  }
}
