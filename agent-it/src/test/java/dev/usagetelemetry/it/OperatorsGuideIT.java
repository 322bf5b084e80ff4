package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.document.FencedBlock;
import dev.usagetelemetry.it.document.Terminal;
import dev.usagetelemetry.it.document.Walkthrough;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of docs/operators.md as written and in order, with a real H2. */
@Tag("full")
@Tag("any-jdk")
class OperatorsGuideIT {

  static final Path GUIDE = Built.documents().resolve("operators.md");

  @TempDir Path directory;

  @Test
  void the_guide_leads_to_a_message_and_to_an_opt_out() throws Exception {
    try (var terminal = new Terminal(directory, Network.createIsolated(directory))) {
      var walkthrough = new Walkthrough(commands -> run(terminal, commands));
      for (var block : FencedBlock.in(GUIDE)) {
        walkthrough.follow(block);
      }

      assertThat(walkthrough.outputsCompared()).isEqualTo(7);
      assertThat(terminal.printedBy(Terminal.RECEIVER)).containsOnlyOnce("\"version\"");
    }
  }

  private static String run(Terminal terminal, String commands) throws IOException {
    if (commands.contains("optout PID")) {
      return terminal.run(commands.replace("PID", terminal.processIdOf(Terminal.H2)));
    } else if (commands.contains(" PID")) {
      var status = commands.replace("PID", terminal.processIdOf(Terminal.H2));
      // A reader takes longer to open another terminal than the message takes to arrive.
      Wait.until("the message is sent", () -> terminal.run(status).contains(", sent"));
      return terminal.run(status);
    }
    // The reader starts H2 again in the terminal that has the variables of the first start.
    var earlierVariables =
        "export USAGE_TELEMETRY_ENDPOINT=http://127.0.0.1:8321/ USAGE_TELEMETRY_FIRST_REPORT=1s\n";
    return terminal.run(commands.contains("DO_NOT_TRACK") ? earlierVariables + commands : commands);
  }
}
