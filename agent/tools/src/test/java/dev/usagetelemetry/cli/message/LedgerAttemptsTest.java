package dev.usagetelemetry.cli.message;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What {@code show} and {@code view} say about the attempts to send a message. */
class LedgerAttemptsTest extends LedgerFixture {

  private static final String FIRST = "https://first.example/";
  private static final String SECOND = "https://second.example/";
  private static final String POSSIBLY_LEFT =
      ",\"outcome\":\"failed: status 500\",\"delivery\":\"possibly left\"";
  private static final String DELIVERED = ",\"outcome\":\"sent\",\"delivery\":\"delivered\"";

  private final UUID id = UUID.randomUUID();

  @Test
  void each_attempt_stands_under_its_own_day_and_endpoint() throws Exception {
    appendUnsent();
    request("2026-11-27", FIRST, POSSIBLY_LEFT);
    request("2026-11-29", SECOND, DELIVERED);

    assertThat(days()).containsExactly("2026-11-29 1 1 0 0", "2026-11-27 1 0 1 0");
    assertThat(section("2026-11-27"))
        .contains("kafka: possibly left</h3>", FIRST)
        .doesNotContain(SECOND);
    assertThat(section("2026-11-29"))
        .contains("kafka: delivered</h3>\n<dl><dt>Endpoint</dt><dd>" + SECOND);
  }

  @Test
  void a_later_attempt_at_the_same_endpoint_hides_no_earlier_one() throws Exception {
    appendUnsent();
    request("2026-11-27", FIRST, POSSIBLY_LEFT);
    request("2026-11-29", FIRST, POSSIBLY_LEFT);
    request("2026-11-29", FIRST, DELIVERED);

    assertThat(days()).containsExactly("2026-11-29 1 1 1 0", "2026-11-27 1 0 1 0");
    assertThat(shownAttempts().findValuesAsString("delivery"))
        .containsExactly("possibly left", "possibly left", "delivered");
    assertThat(run("show").out().lines().filter(line -> line.startsWith("  Attempt"))).hasSize(3);
  }

  @Test
  void a_servers_retries_around_midnight_stand_under_both_days_and_count_once() throws Exception {
    write(Instant.parse("2026-11-25T23:59:00Z"), id, "kafka", "\"message\":{}," + GRANTED);
    write(Instant.parse("2026-11-26T00:05:00Z"), id, "kafka", DELIVERED.substring(1));

    assertThat(days()).containsExactly("2026-11-26 1 1 0 0", "2026-11-25 1 0 1 0");
    assertThat(run("view").out().split("By day", -1)[0])
        .contains("https://vendor.example/</td><td>1</td><td>1</td><td>0</td>");
    assertThat(shownAttempts().findValuesAsString("by")).containsExactly("server");
    assertThat(shownAttempts().findValuesAsString("time")).containsExactly("2026-11-26T00:05:00Z");
  }

  @Test
  void a_request_that_is_answered_after_midnight_stands_under_both_days() throws Exception {
    appendUnsent();
    attemptLine("2026-11-27", FIRST, "");
    attemptLine("2026-11-28", FIRST, DELIVERED);

    assertThat(days()).containsExactly("2026-11-28 1 1 0 0", "2026-11-27 1 0 1 0");
  }

  @Test
  void requests_still_count_after_rotation_has_deleted_their_message() throws Exception {
    appendUnsent();
    request("2026-11-27", FIRST, POSSIBLY_LEFT);
    request("2026-11-29", FIRST, DELIVERED);
    rotateFirstLineAway();

    assertThat(days())
        .containsExactly("2026-11-29 1 1 0 0", "2026-11-27 1 0 1 0", "2026-11-25 0 0 0 2");
    assertThat(section("2026-11-29"))
        .contains("<dd>" + id + "</dd>", "is deleted")
        .doesNotContain("The message");
    assertThat(run("view").out())
        .contains("The entries before number 2 are gone")
        .doesNotContain("too large");
    assertThat(run("view").exit()).isZero();
  }

  @Test
  void a_servers_outcome_still_counts_after_rotation_has_deleted_its_message() throws Exception {
    write(id, "kafka", "\"message\":{}," + GRANTED);
    write(id, "kafka", DELIVERED.substring(1));
    rotateFirstLineAway();

    assertThat(days()).containsExactly("2026-11-25 1 1 0 2");
    assertThat(section("2026-11-25")).contains("an endpoint that is not recorded");
  }

  @Test
  void a_deleted_message_is_not_said_to_have_never_left() throws Exception {
    appendUnsent();
    request("2026-11-27", FIRST, ",\"outcome\":\"failed\",\"delivery\":\"never left\"");
    rotateFirstLineAway();

    assertThat(days()).containsExactly("2026-11-25 0 0 0 2");
  }

  @Test
  void the_page_says_if_it_has_no_room_for_all_deleted_messages() throws Exception {
    appendUnsent();
    Files.write(sentIds(), Stream.generate(() -> "" + UUID.randomUUID()).limit(10_001).toList());

    assertThat(run("view").out())
        .contains("too many messages", "Unknown day</a></td><td>10000</td>");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ,"headers":["X-Customer","X-Key"] | with the header fields X-Customer, X-Key
          ''                                | which header fields left is not recorded
          """)
  void names_the_header_fields_or_says_that_it_lacks_them(String member, String words)
      throws Exception {
    write(id, "kafka", "\"message\":{}," + GRANTED + member + POSSIBLY_LEFT);
    request("2026-11-27", FIRST, member + DELIVERED);

    assertThat(run("show").out()).contains(words);
    assertThat(section("2026-11-25")).contains(words);
    assertThat(section("2026-11-27")).contains(words);
  }

  @Test
  void a_message_that_never_left_stands_under_the_day_on_which_it_was_made() throws Exception {
    appendUnsent();
    request(
        "2026-11-27", FIRST, ",\"outcome\":\"failed: no connection\",\"delivery\":\"never left\"");

    assertThat(days()).containsExactly("2026-11-25 0 0 0 1");
    assertThat(section("2026-11-25")).contains("ledger send to " + FIRST + ": never left");
  }

  @Test
  void a_message_that_only_the_file_of_sent_ids_names_has_an_unknown_day() throws Exception {
    appendUnsent();
    append("2.0", "sent");
    Files.writeString(sentIds(), id + "\n");

    assertThat(days()).containsExactly("2026-11-25 1 1 0 0", "Unknown day 1 1 0 0");
  }

  @Test
  void interleaved_requests_are_one_attempt_each() throws Exception {
    appendUnsent();
    for (var rest : List.of("", "", POSSIBLY_LEFT, DELIVERED)) {
      attemptLine("2026-11-27", FIRST, rest);
    }

    assertThat(days()).containsExactly("2026-11-27 1 1 1 0");
  }

  @Test
  void a_card_has_only_the_sections_that_left() throws Exception {
    appendUnsent();
    request("2026-11-27", FIRST, ",\"sections\":[\"version\"]" + DELIVERED);

    assertThat(section("2026-11-27"))
        .contains("only with the sections version", "4.4.0")
        .doesNotContain("topics");
    assertThat(run("show").out()).contains("only with the sections version");
    assertThat(shownAttempts().at("/0/sections")).hasToString("[\"version\"]");
  }

  @Test
  void does_not_claim_that_all_sections_left_if_that_is_not_recorded() throws Exception {
    appendUnsent();
    request("2026-11-27", FIRST, DELIVERED);

    assertThat(section("2026-11-27")).contains("which sections left is not recorded");
    assertThat(shownAttempts().at("/0/sections").isNull()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ,"service":"checkout" | with the service label checkout
          ''                    | whether a service label left is not recorded
          """)
  void names_the_service_label_of_a_redirected_message(String member, String words)
      throws Exception {
    var redirected =
        GRANTED.replace(
            "nobody has opted out", "to the collector of the organization's policy only");
    write(id, "kafka", "\"message\":{}," + redirected + member + DELIVERED);

    assertThat(run("show").out()).contains(words);
    assertThat(section("2026-11-25")).contains(words);
  }

  @Test
  void the_page_names_its_file_and_its_time_and_explains_the_fields_of_components()
      throws Exception {
    appendUnsent();

    assertThat(run("view").out())
        .containsPattern(
            Pattern.quote(file().toRealPath() + "</code> at ") + "\\d{4}-\\d\\d-\\d\\dT")
        .contains("(only with HikariCP)");
  }

  @Test
  void a_card_shows_the_id_that_the_receiver_has() throws Exception {
    appendUnsent();
    send();

    var key = fields("Idempotency-Key").get(0).replace("\"", "");
    assertThat(run("view").out()).contains("<dt>Id</dt><dd>" + key + "</dd>");
  }

  @Test
  void the_page_says_what_it_cannot_know_even_if_the_ledger_is_intact() throws Exception {
    appendUnsent();

    assertThat(run("view").out()).contains("could not record", "may share this ledger");
  }

  private void appendUnsent() throws Exception {
    append(id, "kafka", "{\"version\":\"4.4.0\",\"topics\":{\"count\":3}}", NO_ENDPOINT, List.of());
  }

  /** Adds two unsent messages, and leaves the files as rotation does when it deletes one. */
  private void rotateFirstLineAway() throws Exception {
    append(
        UUID.randomUUID(),
        "kafka",
        "{\"version\":\"2.0\"}",
        NO_ENDPOINT + ": " + "x".repeat(1024 * 1024),
        List.of());
    append("3.0", NO_ENDPOINT);
    var lines = Files.readAllLines(file());
    var last = lines.size() - 1;
    Files.writeString(
        folder.resolve("ledger.json.9"), String.join("\n", lines.subList(1, last)) + "\n");
    Files.writeString(file(), lines.get(last) + "\n");
  }

  private void request(String day, String endpoint, String outcome) throws Exception {
    attemptLine(day, endpoint, "");
    attemptLine(day, endpoint, outcome);
  }

  private void attemptLine(String day, String endpoint, String rest) throws Exception {
    var line =
        "{\"id\":\"%s\",\"time\":\"%sT09:00:00Z\",\"profile\":\"kafka\",\"endpoint\":\"%s\"%s}\n"
            .formatted(id, day, endpoint, rest);
    Files.writeString(attempts(), line, CREATE, APPEND);
  }

  private JsonNode shownAttempts() {
    return JsonMapper.shared().readTree(run("show", "--json").out()).path("attempts");
  }

  /**
   * Returns the rows of "By day": the day, messages that left, delivered and unconfirmed attempts,
   * and messages that never left.
   */
  private List<String> days() {
    return run("view")
        .out()
        .lines()
        .filter(line -> line.startsWith("<tr><td><a "))
        .map(row -> row.replaceAll("(<[^>]+>)+", " ").strip())
        .toList();
  }

  private String section(String day) {
    var page = run("view").out();
    var start = page.indexOf("<section id=\"" + day);
    return page.substring(start, page.indexOf("</section>", start));
  }
}
