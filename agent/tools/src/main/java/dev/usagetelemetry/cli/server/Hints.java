package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;

/** Lines to append to a failure, about causes that cannot be seen in a process. */
final class Hints {

  /** HotSpot's words for an agent's jar that it cannot read. */
  private static final String UNREADABLE_JAR = "Error opening zip file or JAR manifest missing";

  /** HotSpot's echo of the variable that attaches the agent. */
  private static final String PICKED_UP = "Picked up JAVA_TOOL_OPTIONS";

  /** In bytes. */
  private static final int SHORT_OUTPUT = 1_500;

  private Hints() {}

  /** None, unless the command may have had somebody else start the server. */
  static String ofHandover(TypedCommand command) {
    return command
        .possibleHandover()
        .map("\nIf \"%s\" has started the server, it still runs, and is not opted out."::formatted)
        .orElse("");
  }

  /**
   * Why a command may have ended before its server started.
   *
   * @param output what the command has printed
   */
  static String ofEarlyEnd(TypedCommand command, Path output) throws IOException {
    return shortOutput(output) + ofToolOptions(command, output);
  }

  /** Short output usually is the error. Long output stays in its file. */
  private static String shortOutput(Path output) throws IOException {
    if (Files.size(output) > SHORT_OUTPUT) {
      return "";
    }
    return new String(Files.readAllBytes(output), UTF_8)
        .lines()
        .filter(line -> !line.isBlank() && !line.contains(PICKED_UP))
        .map(line -> "\n  " + line)
        .collect(Collectors.joining());
  }

  /** How our JAVA_TOOL_OPTIONS can end a script that works when you run it yourself. */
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
