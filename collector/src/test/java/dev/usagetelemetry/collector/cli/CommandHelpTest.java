package dev.usagetelemetry.collector.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Checks that each command has help, which needs none of the command's options. */
class CommandHelpTest {

  @Test
  void eachCommandHasHelp() {
    var all = new CommandLine(new Main());
    assertThat(all.getSubcommands())
        .hasSizeGreaterThan(5)
        .allSatisfy((name, command) -> {
          var printed = new StringWriter();
          all.setOut(new PrintWriter(printed));
          assertThat(all.execute(name, "--help")).isZero();
          assertThat(printed.toString())
              .contains(command.getCommandSpec().usageMessage().description()[0]);
        });
  }
}
