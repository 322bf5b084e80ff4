package dev.usagetelemetry.collector.population;

import static dev.usagetelemetry.collector.population.KeyedFleet.DAYS;
import static dev.usagetelemetry.collector.population.KeyedFleet.FIRST_DAY;
import static java.util.Collections.nCopies;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.alert.Rule;
import dev.usagetelemetry.collector.figures.Detail;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.deprecations.DeprecatedFeature.Window;
import dev.usagetelemetry.collector.population.KeyedFleet.Habit;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.Snapshot;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.Period;
import java.time.temporal.ChronoUnit;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.JsonNode;

/** Holds the figures of fleets with stored keys against their true size, across a change of ids. */
@Tag("full")
class KeyedFleetsTest {

  private static final int CHANGE_OF_IDS = 45;

  private static final Habit THIRD_NIGHT = Habit.NEW_CONTAINER_EVERY_THIRD_NIGHT;

  /** The last days for which the figures are made. */
  private static final List<Integer> LAST_DAYS = List.of(20, 23, 26, 32, 45, 48, 56, 72);

  private static final Set<Habit> KEEP_THEIR_FOLDER =
      EnumSet.range(Habit.ALWAYS_ON, Habit.ON_HALF_OF_THE_DAYS);

  private static final Set<Habit> STEADY =
      EnumSet.range(Habit.ALWAYS_ON, Habit.EACH_OF_THREE_NODES_NEW_AFTER_TWO_MONTHS);

  private static final Set<Habit> LAST_THREE_DAYS =
      Set.of(
          Habit.NEW_CONTAINER_EVERY_THIRD_NIGHT, Habit.NEW_CONTAINER_EVERY_THIRD_DAY_AT_ANY_HOUR);

  @TempDir Path folder;

  private JobMq product;
  private FiguresMaker maker;
  private KeyedFleet stored;

  @ParameterizedTest
  @FieldSource("STEADY")
  void a_fleet_has_its_true_size_and_raises_no_alert(Habit habit) throws Exception {
    var fleet = stored(new KeyedFleet(List.of(habit), 200), DAYS);
    for (var last : LAST_DAYS) {
      var figures = figuresUntil(last);

      hasItsSize(fleet, figures, last, LAST_THREE_DAYS.contains(habit) ? 25 : 10);
      if (KEEP_THEIR_FOLDER.contains(habit)) {
        countsEachServer(fleet, figures, last, habit == Habit.ON_HALF_OF_THE_DAYS ? 0.96 : 1);
      }
    }
  }

  @Test
  void so_has_a_mix_of_all_fleets_until_it_loses_a_third_of_its_servers() throws Exception {
    var fleet = stored(new KeyedFleet(List.copyOf(STEADY), 60), DAYS - 1);
    for (var last : LAST_DAYS) {
      hasItsSize(fleet, figuresUntil(last), last, 10);
    }

    assertThat(alertsUntil(DAYS - 1)).singleElement().asString().endsWith("a week before");
  }

  @Test
  void containers_that_are_new_every_third_night_count_in_each_figure_and_on_the_last_day()
      throws Exception {
    stored(new KeyedFleet(List.of(Habit.ALWAYS_ON, THIRD_NIGHT, THIRD_NIGHT), 100), DAYS);

    for (var last : LAST_DAYS) {
      var figures = figuresUntil(last);
      isExact(figures, last);
      assertThat(figures.changes()).isEmpty();
      assertThat(figures.tests()).isNull();
    }
    assertThat(figuresUntil(32).headlines().getFirst().words())
        .containsPattern(", 6[67] of them seen on one day only$");
  }

  @Test
  void the_next_day_corrects_the_peak_of_a_redeployment() throws Exception {
    var habits =
        Stream.concat(
            nCopies(3, Habit.ALWAYS_ON).stream(),
            nCopies(2, Habit.REDEPLOYED_ON_MONDAY_AND_THURSDAY).stream());
    var fleet = stored(new KeyedFleet(habits.toList(), 100), DAYS);
    var thursday = 38;

    var reports = fleet.messages(thursday, _ -> true).size();
    assertThat(reports).isGreaterThan(550);
    assertThat(headline(figuresUntil(thursday))).isBetween(500.0, (double) reports);
    isExact(figuresUntil(thursday + 1), thursday + 1);
    isExact(figuresUntil(thursday + 3), thursday + 3);
  }

  @Test
  void containers_do_not_hide_a_lost_third() throws Exception {
    stored(new KeyedFleet(List.of(Habit.ALWAYS_ON, Habit.LOST, THIRD_NIGHT), 100), DAYS);

    var figures = figuresUntil(38);

    isExact(figures, 38);
    assertThat(figures.changes())
        .containsExactly("200 installations on a typical day, down from 300");
  }

  @ParameterizedTest
  @EnumSource(names = {"UPGRADE_TO_A_KEY_WITHIN_FIVE_DAYS", "REPLACED_WITHIN_FIVE_DAYS"})
  void a_quick_rollout_is_no_growth_and_a_month_later_no_loss(Habit habit) throws Exception {
    stored(new KeyedFleet(List.of(habit), 600), DAYS);

    for (var last : List.of(38, 66)) {
      assertThat(figuresUntil(last).changes())
          .as("news of day %s", last)
          .allMatch(each -> each.startsWith("Version"));
    }
  }

  @Test
  void a_loss_of_a_twentieth_is_news() throws Exception {
    var habits = Stream.concat(nCopies(19, Habit.ALWAYS_ON).stream(), Stream.of(Habit.LOST));
    stored(new KeyedFleet(habits.toList(), 30), DAYS);

    assertThat(figuresUntil(38).changes())
        .containsExactly("570 installations on a typical day, down from 600");
  }

  /** The ids change on a Thursday, so these servers have reported twice before the weekend. */
  @Test
  void newcomers_do_not_displace_weekday_servers_on_the_weekend_after_ids_change()
      throws Exception {
    var habits =
        List.of(Habit.ALWAYS_ON, Habit.ON_WEEKDAYS, Habit.JOINS_ON_THE_SATURDAY_AFTER_IDS_CHANGE);
    stored(new KeyedFleet(habits, 30), DAYS);

    assertThat(headline(figuresUntil(CHANGE_OF_IDS + 3))).isEqualTo(90);
  }

  @Test
  void servers_with_own_ids_that_are_off_when_ids_change_on_a_saturday_count_once_in_that_month()
      throws Exception {
    var fleet =
        new KeyedFleet(List.of(Habit.ALWAYS_ON, Habit.ON_WEEKDAYS), 100, LocalDate.of(2026, 4, 27));
    stored(fleet, JobMq.withDeprecations(), DAYS);

    assertThat(DaySpan.ofIds(LocalDate.of(2026, 6, 30)).from().getDayOfWeek())
        .isEqualTo(DayOfWeek.SATURDAY);
    assertThat(rows(figuresUntil(DAYS - 1), "installations.months"))
        .map(Row::texts)
        .containsExactly(List.of("2026-05", "200"), List.of("2026-06", "200"));
  }

  @Test
  void servers_with_own_ids_that_an_upgrade_replaces_are_no_loss() throws Exception {
    var fleet = new KeyedFleet(List.of(Habit.ALWAYS_ON, Habit.REPLACED_BY_THE_NEXT_RELEASE), 100);
    stored(fleet, JobMq.withDeprecations(), DAYS);

    var figures = figuresUntil(38);

    isExact(figures, 38);
    assertThat(figures.changes()).isNotEmpty().allMatch(each -> each.startsWith("Version"));
  }

  /** The headline, the line's last day and the uses have all single servers that ran on a day. */
  private void isExact(ProductFigures figures, int last) {
    var truth = (double) stored.running(last);
    assertThat(number(figures.headlines().getFirst().number()))
        .as("headline of day %s", last)
        .isEqualTo(truth);
    assertThat(lastPoint(figures)).as("the line on day %s", last).isEqualTo(truth);
    assertThat(usesADay(figures))
        .as("uses on day %s", last)
        .isEqualTo(truth * KeyedFleet.USES_A_DAY);
  }

  private void hasItsSize(KeyedFleet fleet, ProductFigures figures, int last, int percent)
      throws Exception {
    var size = fleet.installations();
    var tolerance = withinPercentage(percent);
    assertThat(headline(figures)).as("headline of day %s", last).isCloseTo(size, tolerance);
    for (var chart : List.of("installations.weeks", "installations.months")) {
      for (var row : rows(figures, chart)) {
        for (var column = 1; column < row.values().size(); column++) {
          assertThat(number(row.figure(column)))
              .as("%s of day %s: %s", chart, last, row.texts())
              .isCloseTo(size, tolerance);
        }
      }
    }
    assertThat(lastPoint(figures))
        .as("the line on day %s", last)
        .isCloseTo((double) fleet.running(numberOf(figures.day())), tolerance);
    // An upgrade to a key counts up to 7% too many servers, and all of them on the old release.
    var old = rows(figures, "version").stream().filter(row -> row.name().equals(KeyedFleet.OLD));
    assertThat(old.mapToDouble(row -> number(row.figure(2))).sum())
        .as("the old release on day %s", last)
        .isCloseTo(fleet.percentOnTheOldRelease(last), within(5.0));
    var setting =
        figures.deprecations().stream()
            .filter(each -> each.feature().equals("configuration.webSocketTls"))
            .findFirst()
            .orElseThrow();
    var areNodes = setting.among().equals("nodes");
    assertThat(number(setting.lately().reporting()))
        .as("those who report the setting on day %s", last)
        .isEqualTo(
            areNodes
                ? rows(figures, "version").stream().mapToDouble(row -> number(row.figure(1))).sum()
                : headline(figures));
    var periods = setting.periods().stream().map(Window::use);
    for (var use : Stream.concat(setting.weeks().stream(), periods).toList()) {
      assertThat(number(use.reporting()))
          .as("the total from %s to %s on day %s", use.since(), use.until(), last)
          .isCloseTo(areNodes ? fleet.nodes(numberOf(use.until())) : size, tolerance);
      assertThat(number(use.percent()))
          .as("users from %s to %s on day %s", use.since(), use.until(), last)
          .isCloseTo(KeyedFleet.PERCENT_WITH_THE_SETTING, within(3.0));
    }
    assertThat(figures.changes())
        .as("news of day %s", last)
        .allMatch(each -> each.startsWith("Version"));
    assertThat(alertsUntil(last)).as("alerts of day %s", last).isEmpty();
  }

  /** Checks that at least a share of the servers that have reported count, and no more than all. */
  private void countsEachServer(KeyedFleet fleet, ProductFigures figures, int last, double share) {
    assertThat(usesADay(figures))
        .as("uses on day %s", last)
        .isEqualTo((double) fleet.running(numberOf(figures.day())) * KeyedFleet.USES_A_DAY);
    if (last < CHANGE_OF_IDS || last >= CHANGE_OF_IDS + 6) {
      assertThat(headline(figures))
          .as("headline of day %s", last)
          .isBetween(
              share * fleet.reporting(last - 6, last), (double) fleet.reporting(last - 6, last));
    }
    for (var week : rows(figures, "installations.weeks")) {
      var monday = numberOf(LocalDate.parse(week.name()));
      if (monday / 7 != CHANGE_OF_IDS / 7) {
        assertThat(number(week.figure(1)))
            .as("week from %s on day %s", week.name(), last)
            .isBetween(
                share * fleet.reporting(monday, monday + 6),
                (double) fleet.reporting(monday, monday + 6));
      }
    }
  }

  /** Stores all days of a fleet, which loses each third installation on the day {@code loss}. */
  private KeyedFleet stored(KeyedFleet fleet, int loss) throws Exception {
    return stored(fleet, JobMq.withStoredKeys(), loss);
  }

  private KeyedFleet stored(KeyedFleet fleet, JsonNode schema, int loss) throws Exception {
    stored = fleet;
    schema.withObject("/properties/configuration/properties/clusterSize").put("type", "integer");
    product = JobMq.in(folder, schema);
    maker =
        new FiguresMaker(
            product.data(),
            product.products(),
            Policies.of(new Threshold(1)),
            Set.of(Detail.CHANGES, Detail.DEPRECATIONS, Detail.USES));
    for (var day = 0; day < DAYS; day++) {
      product.store(day(day), fleet.messages(day, day < loss ? _ -> true : at -> at % 3 > 0));
    }
    new Archive(product.data(), product.products()).tidy(day(DAYS), Period.ofYears(1));
    return fleet;
  }

  private ProductFigures figuresUntil(int last) throws Exception {
    return maker.make(filesUntil(last), day(last + 1)).products().getFirst();
  }

  private List<String> alertsUntil(int last) throws Exception {
    return Rule.of("dip").met(maker.watch(filesUntil(last), day(last + 1)));
  }

  private Snapshot filesUntil(int last) {
    var days = day(0).datesUntil(day(last + 1)).map(day -> product.data().packedDay("job-mq", day));
    return Snapshot.EMPTY.withFiles(Map.of("job-mq", days.filter(Files::exists).toList()));
  }

  /** Returns the installations at the top. Before an upgrade to a key, they have two headlines. */
  private static double headline(ProductFigures figures) {
    return figures.headlines().stream()
        .filter(each -> List.of("installations", "tests").contains(each.id()))
        .mapToDouble(each -> number(each.number()))
        .sum();
  }

  private static double lastPoint(ProductFigures figures) {
    return number(rows(figures, "installations").getLast().figure(1));
  }

  private static double usesADay(ProductFigures figures) {
    return number(figures.uses().getFirst().perDay());
  }

  private static List<Row> rows(ProductFigures figures, String chart) {
    return figures.chart(chart).map(each -> each.rows()).orElse(List.of());
  }

  private static double number(@Nullable Figure figure) {
    return requireNonNull(figure).number().doubleValue();
  }

  private static int numberOf(LocalDate day) {
    return (int) ChronoUnit.DAYS.between(FIRST_DAY, day);
  }

  private LocalDate day(int number) {
    return stored.day(number);
  }
}
