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

  /** The 90th day after today is 2026-04-01. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true       | true       | 3.8.4 fixes it
          false      | true       | 3.9.2 fixes it. So does 3.8.4, whose support has ended
          null       | true       | 3.9.2 fixes it. So does 3.8.4, whose support is not known
          false      | null       | 3.9.2 fixes it. So does 3.8.4, whose support has ended
          false      | false      | 3.8.4 fixes it
          2026-04-02 | 2030-01-01 | 3.8.4 fixes it
          2026-04-01 | 2030-01-01 | 3.9.2 fixes it. So does 3.8.4, whose support ends on 2026-04-01
          2026-04-01 | null       | 3.9.2 fixes it. So does 3.8.4, whose support ends on 2026-04-01
          2026-04-01 | false      | 3.8.4 fixes it
          false      | 2026-01-03 | 3.9.2 fixes it. So does 3.8.4, whose support has ended
          """)
  void it_prefers_a_line_that_lasts_and_also_names_the_nearest_fix(
      String earlier, String later, String advice) {
    assertThat(advice("3.7.2", line("3.8", earlier) + ", " + line("3.9", later), ADVISORIES))
        .isEqualTo("Version " + advice);
  }

  private static String line(String numbers, String support) {
    var value =
        support.contains("-")
            ? "\"supportEnds\": \"" + support + "\""
            : "\"supported\": " + support;
    return "{\"line\": \"" + numbers + "\", " + value + "}";
  }

  /** The advisory's fix in the line 3.8 is 3.8.4. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3.8.3 | false | true  | 3.9.2 fixes it
          3.8.3 | false | false | 3.9.2 fixes it
          3.8.4 | false | true  | 3.9.2 fixes it. So does 3.8.4, whose support has ended
          3.8.3 | true  | true  | 3.8.4 fixes it
          """)
  void it_passes_over_a_fix_after_the_last_public_release_of_an_ended_line(
      String latest, boolean isSupported, String later, String advice) {
    var own =
        "{\"line\": \"3.8\", \"latest\": \"%s\", \"supported\": %s}".formatted(latest, isSupported);

    assertThat(advice("3.8.3", own + ", " + line("3.9", later), ADVISORIES))
        .isEqualTo("Version " + advice);
  }

  @Test
  void if_the_only_fix_may_not_be_public_it_says_so() {
    assertThat(
            advice(
                "3.9.0",
                "{\"line\": \"3.9\", \"latest\": \"3.9.1\", \"supported\": false}",
                ADVISORIES))
        .isEqualTo("Version 3.9.2 fixes it. It may not be a public release");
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
        NoticeResponse.read(answer)
            .orElseThrow()
            .about(PlacedVersion.of(running).orElseThrow(), TODAY);
    return standing
        .lines(NoticeResponse.running("Kafka", running), "", TODAY)
        .get(0)
        .body()
        .replaceFirst(".*\\)\\. ", "");
  }
}
