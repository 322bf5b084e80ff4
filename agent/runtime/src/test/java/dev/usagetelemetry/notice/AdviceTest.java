package dev.usagetelemetry.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.version.PlacedVersion;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdviceTest {

  private static final LocalDate TODAY = LocalDate.of(2026, 1, 1);

  /** The second one has no fix in the line 3.7. */
  private static final String ADVISORIES =
      """
      {"severity": "critical", "ranges": [{"introduced": "0", "fixed": "3.7.2"}, {"introduced": "3.8.0", "fixed": "3.8.3"}]},
      {"severity": "medium", "ranges": [{"introduced": "3.6.0", "lastAffected": "3.7.2"},
        {"introduced": "3.8.0", "fixed": "3.8.4"}, {"introduced": "3.9.0", "fixed": "3.9.2"}]}
      """;

  @ParameterizedTest
  @CsvSource({"3.5.10, 3.8.4", "3.7.2, 3.8.4", "3.8.3, 3.8.4", "3.9.0, 3.9.2"})
  void it_names_the_nearest_later_version_without_an_advisory(String running, String advised) {
    assertThat(advice(running, "", ADVISORIES)).isEqualTo("Version " + advised + " fixes it");
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, 3.8.4",
    "false, true, 3.9.2",
    "null, true, 3.9.2",
    "false, null, 3.9.2",
    "false, false, 3.8.4"
  })
  void it_prefers_a_supported_line(String earlier, String later, String advised) {
    var lines = "{\"line\": \"3.8\", \"supported\": %s}, {\"line\": \"3.9\", \"supported\": %s}";

    assertThat(advice("3.7.2", lines.formatted(earlier, later), ADVISORIES))
        .isEqualTo("Version " + advised + " fixes it");
  }

  @Test
  void it_prefers_a_release_to_its_candidate() {
    var advisories = ADVISORIES.replace("3.9.2", "3.9.2-rc1");

    assertThat(advice("3.9.0", "{\"line\": \"3.9\", \"latest\": \"3.9.5\"}", advisories))
        .isEqualTo("Version 3.9.5 fixes it");
  }

  @Test
  void it_never_names_an_older_version() {
    assertThat(advice("3.9.0", "", ADVISORIES.replace(", \"fixed\": \"3.9.2\"", "")))
        .isEqualTo("No fix is known");
  }

  @Test
  void if_every_later_version_has_an_advisory_it_names_the_mildest_and_says_so() {
    var unfixed = ", {\"severity\": \"low\", \"ranges\": [{\"introduced\": \"3.8.0\"}]}";

    assertThat(advice("3.5.10", "", ADVISORIES + unfixed))
        .isEqualTo("Version 3.8.4 fixes it, but has 1 of its own");
  }

  private static String advice(String running, String lines, String advisories) {
    var answer =
        "{\"product\": \"kafka\", \"lines\": [%s], \"advisories\": [%s]}"
            .formatted(lines, advisories);
    var standing =
        Answer.read(answer).orElseThrow().about(PlacedVersion.of(running).orElseThrow(), TODAY);
    return standing.lines("Kafka", "", TODAY).get(0).body().replaceFirst(".*\\)\\. ", "");
  }
}
