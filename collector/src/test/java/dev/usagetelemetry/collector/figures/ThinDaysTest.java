package dev.usagetelemetry.collector.figures;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.ExpectedWarnings;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.StoredDays;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Statement;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.losses.Note;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.suppression.Proportion;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A day that has only a part of its messages, or cannot be read, is never taken for a whole one.
 */
class ThinDaysTest {

  private static final LocalDate TODAY = LocalDate.parse("2026-11-27");
  private static final String SAFE = "4.4.0";
  private static final String VULNERABLE = "3.9.1";

  private StoredDays days;
  private PublicationPolicy policy;

  @BeforeEach
  void createFolder(@TempDir Path folder) throws Exception {
    days = new StoredDays(folder.resolve("data"));
    var record = Osv.record("CVE-2026-1", "HIGH", "introduced=0 fixed=4.2.0");
    var advisories =
        Osv.read(
            "kafka",
            Files.writeString(folder.resolve("osv.json"), record),
            BUILT_IN,
            warning -> {});
    policy = Policies.withAdvisories(Policies.of(new Threshold(20)), advisories);
  }

  @Test
  void a_day_on_which_one_node_of_each_cluster_gets_through_is_thin_and_removes_no_node()
      throws Exception {
    store(3, 100, 3);
    store(2, 100, 3);
    store(1, 100, 1);

    var figures = days.figures(policy, TODAY);

    assertThat(figures.notes()).map(Note::cause).contains(Note.Cause.FEW_MESSAGES);
    assertThat(figures.products().getFirst().uses())
        .isNotEmpty()
        .allMatch(use -> use.perDay() == null);
    assertThat(FigureMetrics.text(days.figures(Policies.of(new Threshold(1)), TODAY)))
        .contains("group_nodes{product=\"kafka\",field=\"version\",value=\"4.4.0\"} 300\n");
    assertThat(exposed(figures).isUnknown()).isTrue();
  }

  @Test
  void a_week_later_a_thin_day_is_a_gap_in_the_uses_and_has_a_note_beside_the_counts()
      throws Exception {
    for (var ago = 10; ago > 0; ago--) {
      store(ago, ago == 9 ? 30 : 100, 3);
    }

    var figures = days.figures(policy, TODAY);

    assertThat(figures.products().getFirst().chart("daily:transactions").orElseThrow().rows())
        .filteredOn(row -> !row.hasFigure())
        .map(Row::name)
        .containsExactly("2026-11-18");
    assertThat(Page.html(figures))
        .contains("arrived on 2026-11-18, so the counts of those days may be too low");
    assertThat(exposed(figures).count()).hasToString("0");
  }

  @Test
  void a_loss_that_has_lasted_for_weeks_leaves_no_gap() throws Exception {
    for (var ago : List.of(29, 22, 15, 8, 1)) {
      store(ago, ago == 29 ? 100 : 30, 3);
    }

    var uses =
        days.figures(policy, TODAY).products().getFirst().chart("daily:transactions").orElseThrow();

    assertThat(uses.rows()).filteredOn(Row::hasFigure).map(Row::name).contains("2026-11-05");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 15})
  void a_few_messages_after_ten_missing_days_keep_the_last_state_and_give_no_all_clear(int clusters)
      throws Exception {
    store(13, 100, 3);
    store(12, 100, 3);
    store(1, clusters, 3);

    var figures = days.figures(policy, TODAY);

    assertThat(figures.products().getFirst().headlines().getFirst().number()).hasToString("100");
    assertThat(figures.notes())
        .map(Note::words)
        .anyMatch(words -> words.startsWith("Hardly any messages arrived after 2026-11-15."));
    assertThat(exposed(figures).isUnknown()).isTrue();
  }

  @Test
  void a_risk_that_the_only_message_of_a_thin_day_shows_counts() throws Exception {
    store(12, 100, 3);
    days.store("kafka", TODAY.minusDays(1), List.of(StoredDays.broker(VULNERABLE, 0, 0, 3)));

    assertThat(exposed(days.figures(policy, TODAY)).isSomebody()).isTrue();
  }

  @Test
  void a_thin_day_without_ids_gives_no_estimate_and_no_upper_bound() throws Exception {
    var restarted = Collections.nCopies(5, "{\"version\": \"1.0.0\", \"uptime\": \"01:00:00\"}");
    for (var ago = 11; ago > 0; ago--) {
      days.store("jetty", TODAY.minusDays(ago), StoredDays.servers("1.0.0", ago > 7 ? 350 : 28));
    }
    days.store("jetty", TODAY.minusDays(1), restarted);

    var product = days.figures(policy, TODAY).products().getFirst();

    assertThat(product.headlines().getFirst().words()).doesNotContain("or fewer");
    assertThat(product.chart("installations").orElseThrow().rows())
        .filteredOn(Row::hasFigure)
        .hasSize(4);
    assertThat(product.chart("installations.weeks").orElseThrow().rows().getFirst().texts())
        .containsExactly("2026-11-16", "350", "");
  }

  @Test
  void a_large_cluster_that_leaves_makes_no_day_thin() throws Exception {
    var singles = IntStream.range(0, 30).mapToObj(at -> StoredDays.broker(SAFE, at, 0, 1)).toList();
    days.store("kafka", TODAY.minusDays(2), singles);
    days.store(
        "kafka",
        TODAY.minusDays(2),
        IntStream.range(0, 90).mapToObj(node -> StoredDays.broker(SAFE, 999, node, 90)).toList());
    days.store("kafka", TODAY.minusDays(1), singles);

    assertThat(days.figures(policy, TODAY).notes())
        .map(Note::cause)
        .contains(Note.Cause.LARGE_INSTALLATION)
        .doesNotContain(Note.Cause.FEW_MESSAGES);
  }

  @Test
  @ExpectedWarnings("cannot be read")
  void what_a_damaged_file_leaves_unknown_names_that_file() throws Exception {
    store(2, 100, 3);
    store(1, 100, 3);
    days.damage("kafka", TODAY.minusDays(1));

    var product = days.figures(policy, TODAY).products().getFirst();

    var reason = "unreadable messages in the damaged file of 2026-11-26";
    assertThat(requireNonNull(product.exposure()).unchecked()).containsExactly(reason);
    assertThat(product.statements())
        .map(each -> each.predicate())
        .contains("with an unknown end of support, or " + reason);
  }

  /** Stores the messages of some nodes of clusters with three brokers. */
  private void store(int daysAgo, int clusters, int nodesOfEach) throws Exception {
    days.store(
        "kafka",
        TODAY.minusDays(daysAgo),
        IntStream.range(0, clusters * nodesOfEach)
            .mapToObj(at -> StoredDays.broker(SAFE, at / nodesOfEach, at % nodesOfEach, 3))
            .toList());
  }

  private static Proportion exposed(Figures figures) {
    return figures.products().getFirst().statements().stream()
        .filter(each -> each.kind() == Statement.Kind.EXPOSED)
        .findAny()
        .orElseThrow()
        .share();
  }
}
