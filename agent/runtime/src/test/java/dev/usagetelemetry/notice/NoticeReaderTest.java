package dev.usagetelemetry.notice;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.report.RunningVersion;
import dev.usagetelemetry.version.PlacedVersion;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NoticeReaderTest {

  /** All that a log may get. No space, line end, slash, colon or brace can be in a value. */
  private static final Pattern TYPED =
      Pattern.compile(
          ("Usage telemetry: ((Kafka|Jetty|Netty) V is affected by (at least )?\\d+ advisor(y|ies); the most severe"
                  + " is ([A-Z-]{3,16}\\d{4}-\\d+|GHSA(-[a-z2-9]{4}){3}|one without an id)"
                  + " \\((critical|high|medium|low|not rated)\\)\\."
                  + "( It is filed under org\\.apache\\.kafka:kafka_(\\*|2\\.\\d+)\\.)?"
                  + " (No fix is known|Version V fixes (it|them|\\d+ of them)(, but has \\d+ of its own)?"
                  + "(\\. It may not be a public release)?"
                  + "(\\. So does V, whose support (has ended|is not known|ends on [-\\d]{10}))?)"
                  + "\\. A distributor's build may have fixes that its number does not show"
                  + "|support for this version of (Kafka|Jetty|Netty) end(s|ed) on (\\d{4}-\\d\\d-\\d\\d|an unknown day)"
                  + "|Kafka V is available in place of V)")
              .replaceAll(
                  "\\bV\\b", "[vV]?[0-9][0-9.]*([-.]?(?i:rc|cr|m|sp|ga)[-.]?[0-9]*)?([+][0-9]+)?"));

  private static final List<String> TEXTS =
      List.of(
          // Too long for the beginning of an id, which may be any ten capitals.
          "PLANTEDTEXT",
          " see https://example.com/",
          "\\nERROR forged",
          "\\u001b[2J",
          "\\u202e",
          "${env:HOME}",
          "%n%s{0}{}",
          "-CALL-555-0100",
          "\\u0661",
          "9".repeat(2_000),
          "-rc1",
          ".1");

  private static final List<String> VALUES =
      List.of(
          "null",
          "true",
          "-1",
          "1e999",
          "4.1",
          "[]",
          "{}",
          "[[{\"id\":[]}]]",
          "\"\"",
          "[".repeat(99));

  private static final Pattern STRING = Pattern.compile("\"[^\"]*\"");

  @Test
  void whatever_an_answer_holds_only_typed_values_reach_the_log() {
    var random = new Random(52);
    var lines = 0;
    var ofComponents = 0;
    var dropped = 0;
    var inside =
        List.of(
            NoticeResponse.running("Jetty", "9.4.50"), NoticeResponse.running("Netty", "4.1.43"));
    var packages = List.of("pkg:maven/org.apache.kafka/kafka_*");
    for (var round = 0; round < 4_000; round++) {
      var answer = NoticeResponse.WITH_COMPONENTS;
      for (var changes = 1 + random.nextInt(3); changes > 0; changes--) {
        answer = changed(answer, random);
      }
      var notices = NoticeReader.read(answer.getBytes(ISO_8859_1), "kafka");
      var board = new NoticeBoard("Kafka", null, Clock.systemUTC());
      var version = List.of("3.8.0", "4.1.2", "1.2", "5.1").get(round % 4);
      board.answered(notices, new RunningVersion("kafka", "Kafka", version, packages), inside);
      assertThat(board.lines())
          .hasSizeLessThanOrEqualTo(7)
          .filteredOn(line -> line.body().contains("Kafka"))
          .hasSizeLessThanOrEqualTo(3);
      for (var line : board.lines()) {
        assertThat(line.toString()).as(answer).matches(TYPED).doesNotContain("PLANTED", "CALL");
        lines++;
        ofComponents += line.body().contains("Kafka") ? 0 : 1;
      }
      dropped += notices.isEmpty() ? 1 : 0;
    }
    assertThat(lines - ofComponents).isGreaterThan(2_000);
    assertThat(ofComponents).isGreaterThan(2_000);
    assertThat(dropped).isGreaterThan(400);
  }

  /** Most changes leave it JSON, or they would test only the parser. */
  private static String changed(String answer, Random random) {
    var strings = STRING.matcher(answer).results().toList();
    if (strings.isEmpty()) {
      return answer;
    }
    var one = strings.get(random.nextInt(strings.size()));
    var other = strings.get(random.nextInt(strings.size()));
    var text = TEXTS.get(random.nextInt(TEXTS.size()));
    var changed = new StringBuilder(answer);
    var at = random.nextInt(answer.length());
    switch (random.nextInt(9)) {
      case 0, 1 -> changed.insert(one.end() - 1, text);
      case 2 -> changed.insert(one.start() + 1, text);
      case 3 -> changed.replace(one.start(), one.end(), "\"" + text + "\"");
      case 4 -> changed.replace(one.start(), one.end(), other.group());
      case 5 -> changed.replace(one.start(), one.end(), VALUES.get(random.nextInt(VALUES.size())));
      case 6 -> changed.insert(answer.indexOf('{', at) + 1, "\"text\":\"" + text + "\",");
      case 7 -> changed.setCharAt(at, (char) random.nextInt(256));
      default -> changed.delete(at, at + random.nextInt(1 << random.nextInt(11)));
    }
    return changed.toString();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "ok", "<html>", "{}", "[]", "{\"product\":\"tomcat\",\"advisories\":[]}"})
  void any_other_answer_has_no_notices(String answer) {
    assertThat(NoticeResponse.read(answer)).isEmpty();
  }

  @Test
  void neither_has_one_that_is_cut_off_or_too_long() {
    assertThat(
            NoticeResponse.read(
                NoticeResponse.TEXT.substring(0, NoticeResponse.TEXT.lastIndexOf('}'))))
        .isEmpty();
    var filled =
        NoticeResponse.TEXT
            + " ".repeat(NoticeReader.MAX_BODY_BYTES - NoticeResponse.TEXT.length());
    assertThat(NoticeResponse.read(filled)).isPresent();
    assertThat(NoticeResponse.read(filled + " ")).isEmpty();
  }

  @Test
  void a_byte_order_mark_and_later_keys_do_no_harm() {
    var later = NoticeResponse.TEXT.replace("\"severity\"", "\"link\": {\"a\": [1]}, \"severity\"");
    var notices = NoticeResponse.read("\ufeff" + later).orElseThrow();
    assertThat(notices.advisories()).hasSize(3);
    assertThat(notices.isComplete()).isTrue();
  }

  @Test
  void a_range_whose_end_cannot_be_read_affects_nobody_and_makes_the_list_incomplete() {
    var notices = NoticeResponse.read(NoticeResponse.TEXT.replace("4.1.4", "soon")).orElseThrow();
    assertThat(
            notices
                .about(PlacedVersion.of("4.1.3").orElseThrow(), LocalDate.of(2026, 1, 1))
                .exposure())
        .isEqualTo(Exposure.NoFinding.NOT_CHECKED);
  }

  @Test
  void a_fault_in_a_component_costs_only_that_component() {
    var notices =
        NoticeResponse.read(NoticeResponse.WITH_COMPONENTS.replace("9.4.56", "soon")).orElseThrow();

    assertThat(
            List.of(notices, notices.components().get("jetty"), notices.components().get("netty")))
        .extracting(Notices::isComplete)
        .containsExactly(true, false, true);
  }
}
