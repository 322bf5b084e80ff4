package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks that a program that is not a server prints and returns the same with and without the
 * agent.
 */
public record Silence(Path directory) {

  /** A program with a hole in its class path fails alike with any agent, and proves nothing. */
  private static final String NOT_LOADED =
      "NoClassDefFoundError|UnsupportedClassVersionError|Could not find or load main class";

  /** Adds a program to a command. */
  public interface Program {
    JavaCommand addTo(JavaCommand command) throws IOException;
  }

  /** Adds a command line of a program to a command. */
  public interface Tools {
    JavaCommand addTo(JavaCommand command, String line) throws IOException;
  }

  public static Silence in(Path directory) {
    return new Silence(directory);
  }

  /** Runs each of these command lines with and without the agent. */
  public void assertSameResults(List<String> lines, Tools tools) throws IOException {
    for (var line : lines) {
      compare(line, command -> tools.addTo(command, line), true);
    }
  }

  /** For a tool that asks a server. It must get {@code answer}: two failures are the same, too. */
  public void assertSameAnswer(String line, String answer, Tools tools) throws IOException {
    assertThat(compare(line, command -> tools.addTo(command, line), true)).contains(answer);
  }

  /** Ignores standard error, for a program that starts a server: the disclosure is there. */
  public void assertSameResultExceptStandardError(String what, Program program) throws IOException {
    compare(what, program, false);
  }

  private String compare(String what, Program program, boolean withErrors) throws IOException {
    var without = program.addTo(new JavaCommand(directory)).run();
    assertThat(without.out() + without.err()).as(what).doesNotContainPattern(NOT_LOADED);
    var with = program.addTo(new JavaCommand(directory)).agent("").run();
    assertThat(with.exit()).as(what).isEqualTo(without.exit());
    assertThat(normalize(with.out())).as(what).isEqualTo(normalize(without.out()));
    if (withErrors) {
      assertThat(normalize(with.errOfTheProgram()))
          .as(what)
          .isEqualTo(normalize(without.errOfTheProgram()));
    }
    return with.out() + with.errOfTheProgram();
  }

  /** Replaces texts that differ between any two runs: times, process ids, addresses of objects. */
  private static String normalize(String output) {
    return output
        .replaceAll("\\d{2}-[A-Z][a-z]{2}-\\d{4} [\\d:.]+", "TIME")
        .replaceAll("[A-Z][a-z]{2} \\d{1,2}, \\d{4} [\\d:]+ [AP]M", "TIME")
        .replaceAll("\\d{4}-\\d{2}-\\d{2}[T ][\\d:.,]+(Z|[+-]\\d{2}:?\\d{2})?", "TIME")
        // Not \\b: an escape sequence for a color ends in a letter.
        .replaceAll("(?<![\\d:])\\d{2}:\\d{2}:\\d{2}([.,]\\d+)?\\b", "TIME")
        .replaceAll("[\\[(]?\\b\\d+([.,]\\d+)?\\]? ?(ms|milliseconds|s|seconds)\\b", "TIME")
        .replaceAll("\\b\\d{10,}\\b", "NUMBER")
        .replaceAll("@[0-9a-f]{5,}", "@ID")
        .lines()
        .filter(line -> !line.contains("JAVA_TOOL_OPTIONS"))
        .reduce("", (all, line) -> all + line + "\n");
  }
}
