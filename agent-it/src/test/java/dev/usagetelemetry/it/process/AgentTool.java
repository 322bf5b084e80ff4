package dev.usagetelemetry.it.process;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs {@code java -jar usage-telemetry-agent.jar COMMAND}.
 *
 * @param directory where it runs
 * @param jar the built agent, or one that was made with it
 */
public record AgentTool(Path directory, Path jar) {

  public static AgentTool in(Path directory) {
    return new AgentTool(directory, Built.agent());
  }

  public JavaCommand.Result run(String... arguments) throws IOException {
    return command(arguments).run();
  }

  /**
   * Runs a command that must succeed; returns its output.
   *
   * @param line the command as one types it, with {@code %s} for each value; a value may have
   *     blanks
   */
  public String succeed(String line, Object... values) throws IOException {
    var next = List.of(values).iterator();
    var words =
        Stream.of(line.strip().split("\\s+", -1))
            .map(word -> word.contains("%s") ? word.formatted(next.next()) : word);
    return command(words.toArray(String[]::new)).succeed().out();
  }

  /** The command, to add to it before it runs. */
  public JavaCommand command(String... arguments) {
    return new JavaCommand(directory).jar(jar, arguments);
  }
}
