package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Makes the hints at likely causes that {@code preview} and {@code verify} append to an error. */
final class Hints {

  /** The error that HotSpot prints if it cannot read an agent's jar. */
  private static final String UNREADABLE_JAR = "Error opening zip file or JAR manifest missing";

  /** The start of the line that a JVM prints if {@code JAVA_TOOL_OPTIONS} is set. */
  private static final String PICKED_UP = "Picked up JAVA_TOOL_OPTIONS";

  /** A command's output is quoted in the error only if it has at most this many bytes. */
  private static final int MAX_QUOTED_BYTES = 1_500;

  private Hints() {}

  /**
   * Returns a warning that a server may still run, if the command's script calls a program such as
   * {@code systemctl}; otherwise an empty string.
   */
  static String ofHandover(TypedCommand command) {
    return command
        .possibleHandover()
        .map("\nIf \"%s\" has started the server, it still runs, and is not opted out."::formatted)
        .orElse("");
  }

  static String ofEarlyEnd(TypedCommand command, Path output) throws IOException {
    return shortOutput(output) + ofToolOptions(command, output);
  }

  /**
   * Returns the command's output as indented lines if it is short, because it is then usually the
   * error itself; otherwise an empty string.
   */
  private static String shortOutput(Path output) throws IOException {
    if (Files.size(output) > MAX_QUOTED_BYTES) {
      return "";
    }
    return new String(Files.readAllBytes(output), UTF_8)
        .lines()
        .filter(line -> !line.isBlank() && !line.contains(PICKED_UP))
        .map(line -> "\n  " + line)
        .collect(Collectors.joining());
  }

  /**
   * Returns a hint that our {@code JAVA_TOOL_OPTIONS} may have broken a script that works by
   * itself; an empty string if the command is {@code java}.
   */
  private static String ofToolOptions(TypedCommand command, Path output) throws IOException {
    if (command.isJava()) {
      return "";
    }
    try (var lines = Files.lines(output, ISO_8859_1)) {
      if (lines.anyMatch(line -> line.contains(UNREADABLE_JAR))) {
        return "\nIts JVM could not read an agent's jar. If the command changes the user, that user"
            + " must be able to read this jar, which JAVA_TOOL_OPTIONS names.";
      }
    }
    return "\nIf the command works by itself, the cause may be JAVA_TOOL_OPTIONS, which attaches the"
        + " agent here. Each JVM then prints \"Picked up JAVA_TOOL_OPTIONS\" first, also for"
        + " \"java -version\", and its user must be able to read this jar."
        + ofHandover(command);
  }
}
