package dev.usagetelemetry.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.cli.brand.BrandCommand;
import dev.usagetelemetry.cli.check.CheckCommand;
import dev.usagetelemetry.cli.document.DictionaryCommand;
import dev.usagetelemetry.cli.document.ManifestCommand;
import dev.usagetelemetry.cli.init.InitCommand;
import dev.usagetelemetry.cli.members.MembersCommand;
import dev.usagetelemetry.cli.message.LedgerCommand;
import dev.usagetelemetry.cli.message.NoticesCommand;
import dev.usagetelemetry.cli.message.ReceiveCommand;
import dev.usagetelemetry.cli.server.ExplainCommand;
import dev.usagetelemetry.cli.server.OptOutCommand;
import dev.usagetelemetry.cli.server.PreviewCommand;
import dev.usagetelemetry.cli.server.StatusCommand;
import dev.usagetelemetry.cli.server.VerifyCommand;
import dev.usagetelemetry.profile.NearestKey;
import dev.usagetelemetry.settings.Key;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine;

/**
 * Runs {@code java -jar usage-telemetry-agent.jar COMMAND}. Picocli gets only the requested
 * command, because preparing all of them would take 0.2 seconds longer.
 */
@picocli.CommandLine.Command(
    name = Commands.NAME,
    subcommands = {
      VersionCommand.class,
      InitCommand.class,
      CheckCommand.class,
      MembersCommand.class,
      DictionaryCommand.class,
      ManifestCommand.class,
      BrandCommand.class,
      PreviewCommand.class,
      StatusCommand.class,
      OptOutCommand.class,
      ExplainCommand.class,
      VerifyCommand.class,
      LedgerCommand.class,
      NoticesCommand.class,
      ReceiveCommand.class,
      GenerateCompletionCommand.class
    },
    synopsisSubcommandLabel = "COMMAND",
    header = "usage telemetry for any JVM server",
    description = {
      "Runs a command of usage-telemetry-agent.jar. The name is your own alias or script for:",
      "",
      "  java -jar usage-telemetry-agent.jar",
      "",
      "The same jar is the agent. Start your server with it:",
      "",
      "  java -javaagent:usage-telemetry-agent.jar ..."
    },
    footerHeading = "Environment",
    footer = {
      "Set these in the environment of your server.",
      "",
      "*USAGE_TELEMETRY_OPTOUT=true*::",
      "  Nothing is sent.",
      "*USAGE_TELEMETRY_DISABLED=true*::",
      "  The agent does nothing at all."
    })
public final class Commands {

  static final String NAME = "usage-telemetry";

  Commands() {}

  /**
   * Runs the command that the first argument names, or prints the help if there is no argument.
   *
   * @return the exit status: 0 for success, 1 for a finding or a failure, 2 for wrong usage
   */
  public static int run(String[] args, PrintStream out, PrintStream err) {
    var status =
        switch (args.length == 0 ? "help" : args[0]) {
          case "help", "--help", "-h" -> help(args, out, err);
          case "--version" -> run("version", args, out, err);
          default -> run(args[0], args, out, err);
        };
    // A PrintStream does not throw if the disk is full or the stream is closed.
    if (out.checkError()) {
      err.println("Some of the output is lost: standard output is full or closed.");
      return Math.max(status, Command.FAILURE);
    }
    return status;
  }

  private static int help(String[] args, PrintStream out, PrintStream err) {
    if (args.length > 1 && !args[1].startsWith("-")) {
      return run(args[1], new String[] {args[1], "--help"}, out, err);
    }
    var commands = new StringBuilder();
    all()
        .forEach((name, type) ->
            commands.append("  %-21s%s%n".formatted(name, declared(type).description()[0])));
    var keys = String.join(", ", Key.all());
    out.print(Documents.write("help.txt", Map.of("commands", commands, "keys", keys)));
    return Command.SUCCESS;
  }

  private static int run(String name, String[] args, PrintStream out, PrintStream err) {
    var type = all().get(name);
    if (type == null) {
      err.printf(
          "Unknown command \"%s\"%s Try \"help\".%n", name, NearestKey.hint(name, all().keySet()));
      return Command.USAGE_ERROR;
    }
    var answer = new PrintWriter(out, true, UTF_8);
    try {
      return new CommandLine(type)
          .setOut(answer)
          .setErr(new PrintWriter(err, true, UTF_8))
          .setCaseInsensitiveEnumValuesAllowed(true)
          .setParameterExceptionHandler((misuse, words) -> Problem.misused(misuse))
          .setExecutionExceptionHandler((failure, line, parsed) -> Problem.failed(failure, line))
          .execute(Arrays.copyOfRange(args, 1, args.length));
    } catch (LinkageError incomplete) {
      err.println(name + ": " + MissingModule.message(incomplete));
      return Command.FAILURE;
    } finally {
      answer.flush();
    }
  }

  static Map<String, Class<?>> all() {
    var all = new LinkedHashMap<String, Class<?>>();
    for (var type : declared(Commands.class).subcommands()) {
      all.put(declared(type).name(), type);
    }
    return all;
  }

  private static picocli.CommandLine.Command declared(Class<?> type) {
    return type.getAnnotation(picocli.CommandLine.Command.class);
  }
}
