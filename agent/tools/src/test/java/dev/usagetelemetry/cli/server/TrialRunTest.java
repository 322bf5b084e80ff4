package dev.usagetelemetry.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import tools.jackson.databind.JsonNode;

/**
 * Tests a trial run with a shell script in place of the server and its agent. The scripts outlast
 * the timeout, so a run has to end them.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "sh")
class TrialRunTest {

  @Test
  void reports_omitted_fields_with_their_reason() throws Exception {
    var answer =
        run(
            """
            echo '{"message": {"a": 1}, "leftOut": {"b.c": "server.size() threw a.B"}}' \\
              > "$USAGE_TELEMETRY_LEDGER"
            exec sleep 600
            """);

    assertThat(answer.at("/message/a").asInt()).isEqualTo(1);
    assertThat(answer.at("/leftOut/b.c").asString()).isEqualTo("server.size() threw a.B");
  }

  @Test
  void stops_at_once_if_the_agent_rejects_the_profile_whatever_its_name() {
    assertThatThrownBy(() ->
            run(
                """
                printf 'Usage telemetry stays off: profile \\303\\205.json:2: expected a key\\n'
                exec sleep 600
                """))
        .hasMessageStartingWith("the agent stays off in the process that the command started")
        .hasMessageEndingWith("\nUsage telemetry stays off: profile Å.json:2: expected a key");
  }

  private static JsonNode run(String script) throws Exception {
    var remarks = new PrintWriter(Writer.nullWriter());
    try (var trial = Trial.of(List.of("sh", "-c", script), remarks)) {
      return TrialRun.run(trial, "-javaagent:none.jar", List.of());
    }
  }
}
