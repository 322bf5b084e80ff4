package dev.usagetelemetry.it.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual lists every line that the agent can print, and no other. */
class OperatorsGuideTest {

  private static final Path GUIDE = Path.of("../docs/log.md");
  private static final Path CONSENT = Path.of("../docs/consent.md");
  private static final Path TRANSMIT =
      Path.of("../agent/runtime/src/main/java/dev/usagetelemetry/transmit");

  private static final String OURS = "(?:Usage|Sending usage) telemetry";
  private static final Pattern DOCUMENTED =
      Pattern.compile("(?m)`(" + OURS + "[^`]+)`|^(" + OURS + ".*)");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  private static final Pattern FAILURE = Pattern.compile("[A-Z_]+\\(\"([^\"]+)\"\\)");

  @Test
  void every_line_of_the_code_is_in_the_guide() throws Exception {
    var documented = documented();
    assertThat(printed())
        .hasSizeGreaterThan(20)
        .allSatisfy(line -> assertThat(documented).anyMatch(each -> isSame(each, line)));
  }

  @Test
  void every_line_of_the_guide_is_in_the_code() throws Exception {
    var printed = printed();
    assertThat(documented())
        .hasSizeGreaterThan(20)
        .allSatisfy(line -> assertThat(printed).anyMatch(each -> isSame(line, each)));
  }

  @Test
  void the_guide_lists_the_same_failure_reasons_as_the_code() throws Exception {
    var list = Files.readString(GUIDE).split("\nREASON is one of: ", 2)[1].split("\n", 2)[0];
    var documented = first(CODE, list);
    var given = first(FAILURE, Files.readString(TRANSMIT.resolve("Failure.java")));
    assertThat(given).allMatch(reason -> documented.stream().anyMatch(d -> d.startsWith(reason)));
    assertThat(documented).allMatch(reason -> given.stream().anyMatch(reason::startsWith));
  }

  private static List<String> documented() throws IOException {
    return first(DOCUMENTED, Files.readString(GUIDE) + Files.readString(CONSENT));
  }

  /** Leaves out the command line, whose output is for its user and not for a server's operator. */
  private static List<String> printed() throws IOException {
    var lines = new ArrayList<String>();
    var texts = ConstantTexts.of("runtime");
    var reasons =
        texts.stream()
            .filter(text -> text.startsWith("since ") || text.startsWith("by the "))
            .toList();
    for (var text : texts) {
      if (text.startsWith("Usage telemetry, not sent, " + ConstantTexts.VALUE)) {
        reasons.forEach(reason -> lines.add(text.replace(ConstantTexts.VALUE, reason)));
      } else if (text.matches("(?s)" + OURS + ".*")) {
        lines.add(text.split("\n", 2)[0]);
      }
    }
    return lines;
  }

  /** Capitals and dots in the guide match any text, and so do values in the code. */
  private static boolean isSame(String documented, String printed) {
    return anythingFor("\\b(?:N|[A-Z]{3,})\\b|\\.\\.\\.", documented).matcher(printed).matches()
        // Classes compiled for Java 8 have their texts in pieces.
        || documented.startsWith(printed)
        || anythingFor(ConstantTexts.VALUE, printed).matcher(documented).matches();
  }

  private static Pattern anythingFor(String placeholder, String line) {
    return Pattern.compile(
        Stream.of(line.split(placeholder, -1))
            .map(Pattern::quote)
            .reduce((one, next) -> one + ".*" + next)
            .orElseThrow());
  }

  /** The first group of each match that has one. */
  private static List<String> first(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(OperatorsGuideTest::group).toList();
  }

  private static String group(MatchResult found) {
    return found.group(1) != null ? found.group(1) : found.group(2);
  }
}
