package dev.usagetelemetry.notice;

import static dev.usagetelemetry.notice.Exposure.NoFinding.CLEAR;
import static dev.usagetelemetry.notice.Exposure.NoFinding.NOT_CHECKED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.report.RunningVersion;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NoticeBoardTest {

  private static final Clock NEW_YEAR =
      Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC);

  private final NoticeBoard board = new NoticeBoard("Kafka", null, NEW_YEAR);

  @Test
  void says_three_lines_at_most_and_follows_a_fix_into_the_next_line() {
    assertThat(said(NoticeResponse.TEXT, "3.8.0"))
        .containsExactly(
            "Kafka 3.8.0 is affected by 2 advisories; the most severe is GHSA-83qj-6fr2-vhqg"
                + " (critical). Version 4.1.4 fixes them. A distributor's build may have fixes that its"
                + " number does not show",
            "support for this version of Kafka ended on 2025-06-30",
            "Kafka 3.9.2 is available in place of 3.8.0");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          4.1.3.0     | by 1 advisory; the most severe is CVE-2025-1111 (medium). Version 4.1.4 fixes it
          4.1.4-rc2   | by 1 advisory
          4.1.2.Final | support for this version of Kafka ends on 2026-03-01
          4.1.2       | Kafka 4.1.9 is available
          2.8.0       | ended on an unknown day
          1.4.0       | by 2 advisories; the most severe is CVE-2025-1111 (medium). Version 4.1.4 fixes them
          5.9         | the most severe is ACME-SA-2026-7 (low). No fix is known
          """)
  void says_what_holds_for_the_version(String version, String words) {
    assertThat(said(NoticeResponse.TEXT, version)).anyMatch(line -> line.contains(words));
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.1.9", "4.1.9.0", "v4.1.10", "6.0.0"})
  void says_nothing_about_a_version_that_needs_no_attention(String version) {
    assertThat(said(NoticeResponse.TEXT, version)).isEmpty();
    assertThat(board.exposure()).isEqualTo(CLEAR);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "0.0.0.0",
        "3.8.0+build",
        "2091bb932",
        "3.8.0-ccs",
        "3.8.0.redhat-1",
        "3.8.0-91-g2091bb932"
      })
  void knows_nothing_about_a_version_that_it_cannot_place(String version) {
    assertThat(said(NoticeResponse.TEXT, version)).isEmpty();
    assertThat(board.standing()).isEqualTo(Standing.NOT_CHECKED);
  }

  @Test
  void says_how_many_a_fix_leaves() {
    var unfixed = NoticeResponse.TEXT.replace(", \"lastAffected\": \"1.4.0\"", "");
    assertThat(said(unfixed, "4.1.3").get(0)).contains("Version 4.1.4 fixes 1 of them. ");
  }

  @Test
  void an_incomplete_list_gives_a_lower_bound_and_never_zero() {
    var incomplete = NoticeResponse.TEXT.replace("\"lines\"", "\"incomplete\": true, \"lines\"");
    assertThat(said(incomplete, "4.1.3").get(0)).contains("by at least 1 advisory");
    said(incomplete, "4.1.9");
    assertThat(board.exposure()).isEqualTo(NOT_CHECKED);
  }

  @Test
  void says_each_change_once_and_forgets_what_an_answer_no_longer_says() {
    assertThat(said(NoticeResponse.TEXT, "4.1.3")).hasSize(2);
    assertThat(said(NoticeResponse.TEXT, "4.1.3")).isEmpty();
    assertThat(said("", "4.1.3")).isEmpty();
    assertThat(board.lines()).isEmpty();
    assertThat(said(NoticeResponse.TEXT.replace("4.1.9", "4.1.10"), "4.1.3"))
        .containsExactly("Kafka 4.1.10 is available in place of 4.1.3");
  }

  @Test
  void says_a_line_again_if_nobody_could_read_it() {
    board.answered(
        NoticeResponse.read(NoticeResponse.TEXT),
        NoticeResponse.running("Kafka", "4.1.8"),
        List.of());
    board.logChanges(line -> false);
    assertThat(changes(board)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"2026-01-01, ended on", "2026-01-02, ends on", "2026-04-01, ends on", "2026-04-02,"})
  void the_jars_end_of_support_needs_no_answer_and_no_version(LocalDate day, String words) {
    var ofAVendor = new NoticeBoard("Kafka", day, NEW_YEAR);
    assertThat(changes(ofAVendor))
        .isEqualTo(
            Optional.ofNullable(words).stream()
                .map(verb -> "support for this version of Kafka " + verb + " " + day)
                .toList());
    assertThat(changes(ofAVendor)).isEmpty();
  }

  @Test
  void an_answer_can_extend_the_support_that_the_jar_states() {
    var ofAVendor = new NoticeBoard("Kafka", LocalDate.of(2025, 1, 1), NEW_YEAR);
    ofAVendor.answered(
        NoticeResponse.read(NoticeResponse.TEXT),
        NoticeResponse.running("Kafka", "4.1.9"),
        List.of());
    assertThat(changes(ofAVendor)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "true, 2026-02-01, ends on 2026-02-01",
    "false, 2025-02-01, ended on 2025-02-01",
    "false, 2026-02-01, ended on an unknown day"
  })
  void an_answer_without_a_date_does_not_erase_that_of_the_jar(
      String supported, LocalDate day, String words) {
    var ofAVendor = new NoticeBoard("Kafka", day, NEW_YEAR);
    ofAVendor.answered(
        NoticeResponse.read(NoticeResponse.TEXT.replace("false", supported)),
        NoticeResponse.running("Kafka", "2.8.0"),
        List.of());

    assertThat(changes(ofAVendor)).last().asString().endsWith(words);
  }

  @Test
  void a_version_that_is_cut_short_has_only_what_all_its_releases_have() {
    assertThat(said(NoticeResponse.TEXT, "4.1")).isEmpty();
    assertThat(board.exposure()).isEqualTo(NOT_CHECKED);
    assertThat(said(NoticeResponse.TEXT, "3.9").get(0)).contains("by at least 1 advisory;");
    assertThat(said(NoticeResponse.TEXT, "3.8").get(0)).contains("by 2 advisories;");
  }

  @Test
  void a_component_gets_its_advisories_and_its_end_of_support_once() {
    assertThat(saidOfJetty("9.4.50"))
        .satisfiesExactly(
            line ->
                assertThat(line)
                    .startsWith(
                        "Jetty 9.4.50 is affected by 1 advisory; the most severe is CVE-2024-8184 (high). Version 12.0.9 fixes it."),
            line ->
                assertThat(line)
                    .isEqualTo("support for this version of Jetty ended on 2025-02-19"));
    assertThat(board.exposure().advisories())
        .extracting(Advisory::id)
        .containsExactly("CVE-2024-8184");
    assertThat(saidOfJetty("9.4.50")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Jetty, 0.0.0, Jetty (version unknown)",
    "Jetty, 12.0.1+build, Jetty 12.0.1+build",
    "Tomcat, 9.0.1, Tomcat 9.0.1"
  })
  void a_part_without_a_placed_version_or_without_advisories_is_not_checked(
      String name, String version, String named) {
    board.answered(
        NoticeResponse.read(NoticeResponse.WITH_COMPONENTS),
        NoticeResponse.running("Kafka", "4.1.9"),
        List.of(NoticeResponse.running("Jetty", "12.0.9"), NoticeResponse.running(name, version)));

    assertThat(board.exposure()).isEqualTo(NOT_CHECKED);
    assertThat(everyChange(board))
        .containsExactly(
            "checked: no known advisory affects Kafka 4.1.9, Jetty 12.0.9; support goes on for Kafka 4.1.9, Jetty 12.0.9",
            "not checked: the advisories of " + named + "; the support of " + named);
    assertThat(everyChange(board)).isEmpty();
    assertThat(board.lines()).isEmpty();
  }

  @Test
  void the_log_does_not_miss_the_dates_of_an_undated_part_unless_its_line_has_ended() {
    board.answered(
        NoticeResponse.read(NoticeResponse.WITH_COMPONENTS),
        NoticeResponse.running("Kafka", "4.1.9"),
        List.of(
            NoticeResponse.running("Netty", "4.1.44"),
            new RunningVersion("libraries.Jackson", "Jackson", "2.17.2", List.of())));

    assertThat(everyChange(board))
        .containsExactly(
            "checked: no known advisory affects Kafka 4.1.9, Netty 4.1.44; support goes on for Kafka 4.1.9",
            "not checked: the advisories of Jackson 2.17.2; the support of Jackson 2.17.2");
  }

  @Test
  void such_a_part_is_not_checked_if_the_answer_has_dates_only_for_its_other_lines() {
    var dated = "\"netty\", \"lines\": [{\"line\": \"4.2\", \"supported\": true}]";
    board.answered(
        NoticeResponse.read(NoticeResponse.WITH_COMPONENTS.replace("\"netty\"", dated)),
        NoticeResponse.running("Kafka", "4.1.9"),
        List.of(NoticeResponse.running("Netty", "4.1.44")));

    assertThat(board.exposure()).isEqualTo(CLEAR);
    assertThat(everyChange(board)).last().isEqualTo("not checked: the support of Netty 4.1.44");
  }

  @Test
  void a_component_with_libraries_that_no_message_reports_is_no_all_clear() {
    var withLibrary = "\"jetty\", \"components\": [{\"product\": \"libraries.Log4j\"}]";
    board.answered(
        NoticeResponse.read(NoticeResponse.WITH_COMPONENTS.replace("\"jetty\"", withLibrary)),
        NoticeResponse.running("Kafka", "4.1.9"),
        List.of(NoticeResponse.running("Jetty", "12.0.9")));

    assertThat(board.exposure()).isEqualTo(NOT_CHECKED);
    assertThat(everyChange(board)).last().isEqualTo("not checked: the libraries of Jetty 12.0.9");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{\"product\": \"kafka\"}"})
  void an_answer_that_has_lost_its_advisories_withdraws_the_all_clear(String answer) {
    said(NoticeResponse.TEXT, "4.1.9");

    board.answered(
        NoticeResponse.read(answer), NoticeResponse.running("Kafka", "4.1.9"), List.of());

    assertThat(board.exposure()).isEqualTo(NOT_CHECKED);
    assertThat(everyChange(board))
        .containsExactly("not checked: the advisories of Kafka 4.1.9; the support of Kafka 4.1.9");
  }

  @Test
  void each_version_of_a_component_is_checked() {
    board.answered(
        NoticeResponse.read(NoticeResponse.WITH_COMPONENTS),
        NoticeResponse.running("Kafka", "4.1.9"),
        List.of(
            NoticeResponse.running("Jetty", "9.4.56"), NoticeResponse.running("Jetty", "12.0.1")));

    assertThat(changes(board)).first().asString().startsWith("Jetty 12.0.1 is affected");
  }

  @Test
  void a_library_gets_the_advisories_under_its_key_with_their_package() {
    var answer =
        """
        {"product": "kafka", "advisories": [], "components": [{"product": "libraries.Log4j", "advisories": [
          {"id": "CVE-2021-44228", "severity": "critical", "packages": ["pkg:maven/org.apache.logging.log4j/log4j-core"],
           "ranges": [{"introduced": "2.13.0", "fixed": "2.15.0"}]}]}]}
        """;
    var packages = List.of("pkg:maven/org.apache.logging.log4j/log4j-core");

    board.answered(
        NoticeResponse.read(answer),
        NoticeResponse.running("Kafka", "4.1.9"),
        List.of(new RunningVersion("libraries.Log4j", "Log4j", "2.14.1", packages)));

    assertThat(changes(board))
        .singleElement()
        .asString()
        .startsWith(
            "Log4j 2.14.1 is affected by 1 advisory; the most severe is CVE-2021-44228 (critical). It is filed"
                + " under org.apache.logging.log4j:log4j-core. Version 2.15.0 fixes it.");
  }

  @Test
  void an_unclear_range_puts_only_its_own_versions_in_doubt() {
    assertThat(saidOfJetty("12.0.9")).isEmpty();
    assertThat(board.exposure()).isEqualTo(CLEAR);

    assertThat(saidOfJetty("6.1.0"))
        .containsExactly("support for this version of Jetty ended on an unknown day");
    assertThat(board.exposure()).isEqualTo(NOT_CHECKED);
  }

  @Test
  void many_components_get_four_lines_and_the_most_severe_comes_first() {
    var inside =
        new ArrayList<>(
            IntStream.range(0, 9)
                .mapToObj(at -> new RunningVersion("jetty", "Jetty" + at, "9.4.50", List.of()))
                .toList());
    inside.add(NoticeResponse.running("Netty", "4.1.43.Final"));
    board.answered(
        NoticeResponse.read(NoticeResponse.WITH_COMPONENTS),
        NoticeResponse.running("Kafka", ""),
        inside);

    assertThat(changes(board))
        .hasSize(5)
        .endsWith("the command status has 15 more of these notices")
        .first()
        .asString()
        .startsWith("Netty 4.1.43.Final is");
    assertThat(board.lines()).hasSize(19);
    assertThat(board.exposure().advisories())
        .extracting(Advisory::severity)
        .containsExactly(Severity.CRITICAL, Severity.HIGH);
  }

  private List<String> saidOfJetty(String version) {
    board.answered(
        NoticeResponse.read(NoticeResponse.WITH_COMPONENTS),
        NoticeResponse.running("Kafka", "4.1.9"),
        List.of(NoticeResponse.running("Jetty", version)));
    return changes(board);
  }

  private List<String> said(String answer, String version) {
    board.answered(
        NoticeResponse.read(answer), NoticeResponse.running("Kafka", version), List.of());
    return changes(board);
  }

  /** Those that need attention. */
  private static List<String> changes(NoticeBoard of) {
    return everyChange(of).stream().filter(line -> !line.matches("(not )?checked: .*")).toList();
  }

  private static List<String> everyChange(NoticeBoard of) {
    var lines = new ArrayList<String>();
    of.logChanges(line -> lines.add(line.body()));
    return lines;
  }
}
