package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.cost.ShortRuns;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code help} answers at once. */
@Tag("full")
@Tag("any-jdk")
class HelpIT {

  private static final int RUNS = 5;

  @TempDir Path directory;

  @Test
  void takes_little_more_processor_time_than_printing_a_line() throws Exception {
    var line = ShortRuns.cpuMillis(new JavaCommand(directory).example("HelloWorld"), RUNS);
    var help = ShortRuns.cpuMillis(AgentTool.in(directory).command("help"), RUNS);
    System.out.printf(
        "help takes %.0f ms of processor time, a program that prints a line %.0f ms%n", help, line);
    assertThat(help - line).isLessThanOrEqualTo(300);
  }
}
