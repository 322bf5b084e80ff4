package dev.usagetelemetry.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Lines to append to a failure, about causes that cannot be seen in a process. */
final class Hints {

  /** HotSpot's words for an agent's jar that it cannot read. */
  private static final String UNREADABLE_JAR = "Error opening zip file or JAR manifest missing";

  private Hints() {}

  /** None, unless the command may have had somebody else start the server. */
  static String ofHandover(TypedCommand command) {
    return command
        .possibleHandover()
        .map("\nIf \"%s\" has started the server, it still runs, and is not opted out."::formatted)
        .orElse("");
  }

  /**
   * How our JAVA_TOOL_OPTIONS can end a script that works when you run it yourself.
   *
   * @param output what the command has printed
   */
  static String ofEarlyEnd(TypedCommand command, Path output) throws IOException {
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
