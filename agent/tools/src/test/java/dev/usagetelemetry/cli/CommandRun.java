package dev.usagetelemetry.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Arrays;

/** One run of the command line: the exit code, and what it printed. */
public record CommandRun(int exit, String out, String err) {

  /** Runs a command; a path is a word, too. */
  public static CommandRun of(Object... words) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var exit =
        Commands.run(
            Arrays.stream(words).map(Object::toString).toArray(String[]::new),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8));
    return new CommandRun(exit, text(out), text(err));
  }

  /** With the line endings of a text block, on Windows too. */
  public static String text(ByteArrayOutputStream printed) {
    return printed.toString(UTF_8).replace(System.lineSeparator(), "\n");
  }
}
