package dev.usagetelemetry.collector.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.StoredDays;
import dev.usagetelemetry.collector.figures.losses.Note;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ready queries say what the page says, also about days without messages. */
class BadDayQueriesTest {

  private static final LocalDate FIRST = LocalDate.parse("2026-11-09");

  private StoredDays days;

  @BeforeEach
  void createFolder(@TempDir Path folder) throws Exception {
    days = new StoredDays(folder);
  }

  @Test
  void dips_lists_the_days_with_no_node_and_with_too_few_to_be_shown() throws Exception {
    var nodes = List.of(200, 200, 200, 200, 200, 0, 0, 0, 5, 100, 200);
    for (var day = 0; day < nodes.size(); day++) {
      days.store("jetty", FIRST.plusDays(day), StoredDays.servers("1.0.0", nodes.get(day)));
    }

    assertThat(days.ask("dips", 20, FIRST.plusDays(12)).rows())
        .map(List::toString)
        .containsExactly(
            "[jetty, 2026-11-16, 200, null]",
            "[jetty, 2026-11-17, 200, null]",
            "[jetty, 2026-11-18, 200, 100]",
            "[jetty, 2026-11-20, 200, null]");
  }

  @Test
  void a_day_whose_nodes_a_large_cluster_hides_is_no_dip() throws Exception {
    for (var day : List.of(0, 7, 8)) {
      days.store(
          "kafka",
          FIRST.plusDays(day),
          IntStream.range(0, 50)
              .mapToObj(single -> StoredDays.broker("4.4.0", single, 0, 1))
              .toList());
    }
    days.store(
        "kafka",
        FIRST.plusDays(7),
        IntStream.range(0, 60).mapToObj(node -> StoredDays.broker("4.4.0", 99, node, 60)).toList());
    days.store(
        "kafka",
        FIRST.plusDays(16),
        IntStream.range(0, 50)
            .mapToObj(single -> StoredDays.broker("4.4.0", single, 0, 1))
            .toList());

    assertThat(days.ask("dips", 20, FIRST.plusDays(17)).rows())
        .map(row -> row.get(1))
        .containsExactly("2026-11-24");
  }

  @Test
  void spread_counts_the_days_after_a_release_was_pulled_and_no_version_that_came_with_its_product()
      throws Exception {
    for (var day = 0; day < 8; day++) {
      days.store("jetty", FIRST.plusDays(day), StoredDays.servers("1.0.0", day == 1 ? 5 : 10));
      days.store("jetty", FIRST.plusDays(day), StoredDays.servers("2.0.0", day == 1 ? 5 : 0));
      days.store("h2", FIRST.plusDays(day), StoredDays.servers("1.4.200", day == 0 ? 0 : 1));
    }

    assertThat(days.ask("spread", 1, FIRST.plusDays(8)).rows())
        .map(List::toString)
        .containsExactly("[jetty, 2.0.0, 0, 7.1]");
  }

  @ParameterizedTest
  @CsvSource({"versions, 20", "java-by-version, 1"})
  void the_result_about_a_silent_product_has_the_note_of_the_page(String query, int minGroup)
      throws Exception {
    days.store("jetty", FIRST, StoredDays.servers("1.0.0", 80));

    var result = days.ask(query, minGroup, FIRST.plusDays(11));

    assertThat(result.rows()).hasSize(1);
    assertThat(result.notesFor(""))
        .map(Note::words)
        .containsExactly(
            "The messages stopped after 2026-11-09. The figures describe the last week before that.");
  }
}
