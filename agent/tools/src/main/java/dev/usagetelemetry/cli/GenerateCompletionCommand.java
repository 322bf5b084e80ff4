package dev.usagetelemetry.cli;

import picocli.AutoComplete;
import picocli.CommandLine;

/** Prints a script that completes commands and options in Bash, and in Zsh with bashcompinit. */
@picocli.CommandLine.Command(
    name = "generate-completion",
    description = "Prints a script that completes these commands in your shell.",
    footerHeading = "%nIn your ~/.bashrc:%n",
    footer = {
      "  alias usage-telemetry='java -jar /opt/usage-telemetry-agent.jar'",
      "  source <(usage-telemetry generate-completion)"
    })
final class GenerateCompletionCommand extends Command {

  @Override
  public Integer call() {
    out().print(AutoComplete.bash(Commands.NAME, new CommandLine(new Commands())));
    out().flush();
    return SUCCESS;
  }
}
