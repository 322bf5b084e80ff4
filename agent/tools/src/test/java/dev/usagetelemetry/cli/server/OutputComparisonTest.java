package dev.usagetelemetry.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutputComparisonTest {

  private static final String OPTION = "-javaagent:/opt/usage-telemetry-agent.jar";

  @Test
  void ignores_times_durations_and_identity_hashes() {
    assertThat(onlyIn("12:00:01 up after 3 ms @1a2b3c4d\n", "11:59:00 up after 27 ms @5e6f7a8b\n"))
        .isEmpty();
  }

  @Test
  void ignores_the_agents_output_and_its_jvm_option() {
    var with =
        """
        Telemetry
        ---------
        You have opted out by setting X: nothing is sent.
        INFO :u.telemetry: |Telemetry|---------|Y collects usage data about X
        Command line argument: -javaagent:/opt/usage-telemetry-agent.jar
        Picked up JAVA_TOOL_OPTIONS: -javaagent:/opt/usage-telemetry-agent.jar
          "count": 7
        up
        """;
    assertThat(onlyIn(with, "up\n")).isEmpty();
  }

  @Test
  void ignores_a_partly_printed_message() {
    assertThat(onlyIn("\"count\": 19,\n\"count\": 2\n\"cou\n", "up\n")).isEmpty();
    assertThat(onlyIn("\"counter\": 19\n", "up\n")).hasSize(1);
  }

  @Test
  void recognizes_the_disclosure_under_a_shortened_logger_name() {
    var with =
        """
        5123 [main] INFO  telemetry  -\s
        Telemetry
        ---------
        Y collects usage data about Moquette to improve your experience.
        up
        """;
    assertThat(onlyIn(with, "up\n")).isEmpty();
    assertThat(onlyIn("INFO telemetry - on\nTelemetry is on\n---------\n", "up\n"))
        .containsExactly("INFO telemetry - on", "Telemetry is on");
  }

  /** Tomcat logs durations this way, with a comma from one second on. */
  @Test
  void treats_a_number_with_separators_as_one_number() {
    assertThat(onlyIn("done in [2,237] ms\n", "done in [937] ms\n")).isEmpty();
  }

  @Test
  void returns_a_line_of_only_one_run_unchanged() {
    assertThat(onlyIn("up\nsomething is slow 7\n", "up\n")).containsExactly("something is slow 7");
  }

  private static List<String> onlyIn(String with, String without) {
    return OutputComparison.onlyIn(with, without, "{\n  \"count\": 7\n}", OPTION);
  }
}
