package dev.usagetelemetry.collector.estimate;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.figures.DaysInMemory;
import dev.usagetelemetry.collector.fleet.Fleet;
import dev.usagetelemetry.collector.fleet.ReportTable;
import dev.usagetelemetry.collector.fleet.Truth;
import dev.usagetelemetry.collector.population.DaySpan;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the count of installations with a synthetic fleet of which we know the truth. */
@Tag("full")
class InstallationsTest {

  private static final int NODES = 3_000;
  private static final Percentage CLOSE = withPercentage(2);

  /** All ids change on this day. */
  private static final LocalDate CHANGE = LocalDate.of(2027, 3, 3);

  private static final DaySpan DAYS = new DaySpan(CHANGE.minusDays(40), CHANGE.plusDays(39));

  private static final List<DaySpan> SPANS =
      List.of(
          DaySpan.until(CHANGE.minusDays(1), 7),
          DaySpan.until(CHANGE, 7),
          DaySpan.until(CHANGE.plusDays(3), 7),
          DaySpan.until(CHANGE.plusDays(5), 7),
          DaySpan.until(CHANGE.minusDays(1), 30),
          DaySpan.until(CHANGE, 30),
          DaySpan.until(CHANGE.plusDays(10), 30),
          DaySpan.until(CHANGE.plusDays(28), 30),
          DaySpan.until(CHANGE.plusDays(35), 30));

  @TempDir Path folder;

  @Test
  void all_ids_change_on_the_first_day_of_a_period() {
    assertThat(DaySpan.ofIds(CHANGE).from()).isEqualTo(CHANGE);
    assertThat(DaySpan.ofIds(CHANGE.minusDays(1)).to()).isEqualTo(CHANGE.minusDays(1));
  }

  @Test
  void lasting_ids_give_the_number_of_every_day_week_and_month() throws Exception {
    assertThat(count("kafka")).allSatisfy(Counted::isClose);
  }

  @ParameterizedTest
  @ValueSource(strings = {"zookeeper", "tomcat"})
  void ids_that_end_with_the_process_or_none_give_a_range(String product) throws Exception {
    assertThat(count(product)).allSatisfy(Counted::isCloseOrInRange);
  }

  private record Counted(DaySpan span, Estimate estimate, long truth) {

    void isClose() {
      assertThat(estimate.atMost()).isEqualTo(estimate.atLeast()).isCloseTo(truth, CLOSE);
    }

    void isCloseOrInRange() {
      if (span.days() == 1) {
        assertThat(estimate.atLeast()).isCloseTo(truth, CLOSE);
      } else {
        assertThat(truth).isBetween(estimate.atLeast(), estimate.atMost());
      }
    }
  }

  private List<Counted> count(String id) throws Exception {
    var product = BUILT_IN.find(id).orElseThrow();
    var fleet = Fleet.of(List.of(product), NODES, 7, DAYS.from(), DAYS.to());
    try (var connection = DuckDb.inMemory(folder)) {
      var messages = ReportTable.create(connection, folder, fleet, DAYS.from(), DAYS.to());
      var installations = new Installations(DaysInMemory.of(product, messages, DAYS), SPANS);
      var truth = new Truth(fleet, product);
      var counted = new ArrayList<Counted>();
      for (var span : Stream.concat(DAYS.eachDay().stream(), SPANS.stream()).toList()) {
        var all = installations.in(span, Population.EVERYBODY);
        counted.add(
            new Counted(
                span,
                all,
                installations.haveLastingIds()
                    ? truth.withTestsOfOneDay(span)
                    : truth.seen(span.from(), span.to()).installations()));
        if (span.days() == 1 && !installations.haveLastingIds()) {
          assertThat(installations.in(span, Population.IN_USE).atLeast())
              .as("without tests on %s", span.from())
              .isCloseTo(truth.inUse(span.from(), span.to()).installations(), withPercentage(3));
        } else if (span.days() > 1 && installations.haveLastingIds()) {
          var inUse = installations.in(span, Population.IN_USE);
          counted.add(
              new Counted(span, inUse, truth.inUse(span.from(), span.to()).installations()));
        }
      }
      return counted;
    }
  }
}
