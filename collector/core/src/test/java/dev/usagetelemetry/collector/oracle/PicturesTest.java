package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.PictureWorld.CHANGE_OF_IDS;
import static dev.usagetelemetry.collector.oracle.PictureWorld.FIXED;
import static dev.usagetelemetry.collector.oracle.PictureWorld.Habit.DEPLOYED_DAILY;
import static dev.usagetelemetry.collector.oracle.PictureWorld.Habit.DEPLOYED_ON_WEEKDAYS;
import static dev.usagetelemetry.collector.oracle.PictureWorld.Habit.OFF_ON_WEEKENDS;
import static dev.usagetelemetry.collector.oracle.PictureWorld.Habit.RUNS_WEEKLY;
import static dev.usagetelemetry.collector.oracle.PictureWorld.Habit.STAYS_UP;
import static dev.usagetelemetry.collector.oracle.PictureWorld.VULNERABLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Plays worlds in which true numbers can add up to a false picture. The oracle judges each page,
 * and each test adds what its world must show exactly.
 */
@Tag("full")
class PicturesTest {

  private static final int PUBLIC = 20;
  private static final int EXACT = 1;

  @TempDir Path folder;

  @Test
  void a_few_stragglers_do_not_hide_the_main_version_or_any_other_value() throws Exception {
    var world =
        new PictureWorld()
            .having("queues.count", 3)
            .with(300, STAYS_UP, FIXED)
            .having("environment.javaVersion", 8)
            .having("queues.count", 900)
            .with(5, STAYS_UP, VULNERABLE);

    var shown = publish(world.after(2, true, PUBLIC));

    assertThat(Oracle.labels(chart(shown, "version"))).containsExactly(FIXED);
    assertThat(Oracle.labels(chart(shown, "environment.javaVersion"))).containsExactly("17");
    assertThat(Oracle.labels(chart(shown, "queues.count"))).containsExactly("2 to 4");
    assertThat(shown.page())
        .as("the page names the rest")
        .contains("[\"other\",\"fewer than 20 installations\",null");
    assertThat(shown.versions().lines().skip(1))
        .as("the query has the page's percentage, and no row without a number")
        .containsExactly("\"world\",\"4.0.0\",,,295,96.7,");
  }

  @Test
  void the_page_is_the_same_whether_one_straggles_or_nineteen() throws Exception {
    var one = new PictureWorld().with(304, STAYS_UP, FIXED).with(1, STAYS_UP, VULNERABLE);
    var many = new PictureWorld().with(286, STAYS_UP, FIXED).with(19, STAYS_UP, VULNERABLE);

    assertThat(publish(one.after(2, true, PUBLIC)).figures())
        .isEqualTo(publish(many.after(2, true, PUBLIC)).figures());
  }

  @Test
  void a_release_that_spreads_steadily_does_not_vanish_on_the_weekend() throws Exception {
    var world =
        new PictureWorld()
            .with(12, STAYS_UP, VULNERABLE)
            .with(12, OFF_ON_WEEKENDS, VULNERABLE)
            .with(90, STAYS_UP, FIXED);
    for (var wave = 0; wave < 8; wave++) {
      var upgrade = wave;
      world.with(10, STAYS_UP, -10, day -> day < upgrade ? FIXED : "4.1.0");
    }

    var shown = publish(world.after(8, true, PUBLIC));

    assertThat(line(shown, "versions", "4.1.0").subList(2, 8)).doesNotContain(0L).isSorted();
  }

  @Test
  void the_spread_of_a_release_has_a_gap_rather_than_a_percentage_that_is_far_off()
      throws Exception {
    var small = new PictureWorld().with(39, STAYS_UP, "4.1.0").with(1, STAYS_UP, VULNERABLE);
    var large = new PictureWorld().with(399, STAYS_UP, "4.1.0").with(1, STAYS_UP, VULNERABLE);

    assertThat(line(publish(small.after(2, true, PUBLIC)), "versions.spread", "4.1.0")).isEmpty();
    assertThat(line(publish(large.after(2, true, PUBLIC)), "versions.spread", "4.1.0"))
        .containsExactly(98L, 98L, 98L);
  }

  @Test
  void a_week_counts_the_few_tests_that_its_days_count() throws Exception {
    var shown =
        publish(
            new PictureWorld().with(100, STAYS_UP, FIXED).withDailyTests(3).after(6, true, PUBLIC));

    assertThat(line(shown, "installations", "installations")).containsOnly(103L);
    assertThat(line(shown, "installations.weeks", "installations")).containsExactly(103L);
  }

  @Test
  void two_more_users_are_no_trend() throws Exception {
    var world =
        new PictureWorld()
            .with(199, STAYS_UP, FIXED)
            .using(10)
            .with(2, STAYS_UP, FIXED)
            .using(null)
            .with(49, STAYS_UP, FIXED);

    var page = publish(world.after(13, true, PUBLIC)).page();

    assertThat(page).doesNotContain("earlier: ").doesNotContainPattern("style=\"height: (?!100%)");
  }

  /** Each day has 20 other users. The ids change in the last week, or in the one before. */
  @ParameterizedTest
  @ValueSource(ints = {26, 33})
  void the_change_of_ids_is_no_trend(int lastDay) throws Exception {
    var world = new PictureWorld();
    for (var day = 0; day <= lastDay; day++) {
      world.using(day).with(20, STAYS_UP, FIXED);
    }

    var page = publish(world.after(lastDay, true, PUBLIC)).page();

    for (var bound : List.of("In use</b> at least ", "<b>at least ", " data-bound=\"lower\"")) {
      assertThat(page.contains(bound)).as(bound).isEqualTo(lastDay < CHANGE_OF_IDS + 6);
    }

    assertThat(page).doesNotContain("earlier: ").doesNotContainPattern("style=\"height: (?!100%)");
  }

  @Test
  void twice_as_many_users_are_a_trend() throws Exception {
    var world =
        new PictureWorld()
            .with(150, STAYS_UP, FIXED)
            .using(10)
            .with(51, STAYS_UP, FIXED)
            .using(null)
            .with(49, STAYS_UP, FIXED);

    assertThat(publish(world.after(13, true, PUBLIC)).page()).contains("A week earlier: 16%");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 6, 8})
  void the_change_of_ids_moves_neither_the_line_nor_the_headline(int daysLater) throws Exception {
    var world =
        new PictureWorld()
            .with(100, STAYS_UP, FIXED)
            .with(40, DEPLOYED_DAILY, FIXED)
            .with(50, RUNS_WEEKLY, FIXED)
            .withDailyTests(25);

    var shown = publish(world.after(CHANGE_OF_IDS + daysLater, true, PUBLIC));

    assertThat(line(shown, "installations", "installations"))
        .as("ten laptops run on each weekday")
        .containsOnly(165L, 175L);
    assertThat(headline(shown, "installations")).isEqualTo(215);
  }

  @Test
  void a_growing_fleet_has_a_rising_line_however_many_tests_run() throws Exception {
    var world =
        new PictureWorld()
            .with(100, STAYS_UP, FIXED)
            .with(5, STAYS_UP, 1, _ -> FIXED)
            .withTests(0, 19, FIXED)
            .withTests(1, 20, FIXED)
            .withTests(2, 21, FIXED);

    assertThat(line(publish(world.after(2, true, PUBLIC)), "installations", "installations"))
        .containsExactly(119L, 125L, 126L);
  }

  @Test
  void a_risk_that_only_uncounted_tests_had_gets_a_line_of_its_own() throws Exception {
    var world =
        new PictureWorld()
            .with(10, STAYS_UP, FIXED)
            .withTests(1, 4, FIXED)
            .using(null)
            .withTests(0, 3, VULNERABLE);

    var page = publish(world.after(1, true, EXACT)).page();

    assertThat(page)
        .contains("<b>3</b> other short-lived installations with a known vulnerability")
        .contains("<b>3</b> other short-lived installations using a deprecated feature")
        .contains("No active installation has a known vulnerability")
        .doesNotContain("3 of 14");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 3})
  void one_screen_has_one_total_while_ids_change(int daysLater) throws Exception {
    var world =
        new PictureWorld()
            .with(5, DEPLOYED_DAILY, FIXED)
            .with(10, RUNS_WEEKLY, FIXED)
            .withDailyTests(2)
            .using(null)
            .with(15, STAYS_UP, VULNERABLE)
            .with(5, DEPLOYED_DAILY, VULNERABLE);

    var shown = publish(world.after(CHANGE_OF_IDS + daysLater, true, EXACT));

    // The oracle has compared the totals. On the day of the change, today's laptops look new.
    var error = daysLater == 0 ? 2 : 0;
    assertThat(headline(shown, "installations") + headline(shown, "tests"))
        .isBetween(37L, 37L + error);
    assertThat(shown.figures().at("/products/0/exposure/groups/0/count").asInt())
        .isBetween(20, 20 + error);
  }

  /** Days 12 to 15 are Saturday to Tuesday. */
  @ParameterizedTest
  @ValueSource(ints = {12, 13, 14, 15})
  void without_ids_vulnerable_servers_that_rest_on_the_weekend_still_count(int lastDay)
      throws Exception {
    var world = new PictureWorld().with(60, STAYS_UP, FIXED).with(40, OFF_ON_WEEKENDS, VULNERABLE);

    var shown = publish(world.after(lastDay, false, PUBLIC));

    assertThat(headline(shown, "installations")).isEqualTo(100);
    assertThat(Oracle.labels(chart(shown, "version"))).containsExactly("4.0.0", "3.9.0");
    assertThat(chart(shown, "version").path("installations")).hasToString("[60,40]");
    assertThat(shown.figures().at("/products/0/exposure/groups/0/count").asInt()).isEqualTo(40);
  }

  @ParameterizedTest
  @ValueSource(ints = {14, 16, 18, 20})
  void without_ids_the_line_is_lowest_on_weekends_as_the_fleet_is(int lastDay) throws Exception {
    var world =
        new PictureWorld()
            .with(80, STAYS_UP, FIXED)
            .with(60, DEPLOYED_ON_WEEKDAYS, FIXED)
            .with(35, OFF_ON_WEEKENDS, FIXED)
            .withDailyTests(25);

    var shown = publish(world.after(lastDay, false, EXACT));

    assertThat(line(shown, "installations", "installations"))
        .isEqualTo(
            IntStream.rangeClosed(0, lastDay).mapToObj(day -> day % 7 < 5 ? 175L : 140L).toList());
    assertThat(List.of(headline(shown, "installations"), headline(shown, "tests")))
        .containsExactly(175L, 25L);
  }

  @Test
  void without_ids_a_finished_upgrade_shows_on_the_next_day_and_counts_nobody_twice()
      throws Exception {
    var world =
        new PictureWorld()
            .with(70, STAYS_UP, -10, day -> day < 8 ? VULNERABLE : FIXED)
            .withDailyTests(25);

    var shown = publish(world.after(9, false, PUBLIC));

    assertThat(List.of(headline(shown, "installations"), headline(shown, "tests")))
        .containsExactly(70L, 25L);
    assertThat(Oracle.labels(chart(shown, "version"))).containsExactly(FIXED);
  }

  /** A product grows to its size within 30 days, and each customer has one of five habits. */
  @ParameterizedTest
  @CsvSource({
    "5, true, 1",
    "15, false, 1",
    "40, true, 20",
    "60, true, 1",
    "60, false, 20",
    "300, true, 20",
    "300, false, 20"
  })
  void a_launch_gives_a_true_picture_on_many_days(int size, boolean hasIds, int minGroup)
      throws Exception {
    var world = new PictureWorld().withDailyTests(size / 15);
    var habits =
        List.of(
            STAYS_UP,
            STAYS_UP,
            STAYS_UP,
            DEPLOYED_DAILY,
            OFF_ON_WEEKENDS,
            DEPLOYED_ON_WEEKDAYS,
            RUNS_WEEKLY);
    for (var customer = 0; customer < size; customer++) {
      var first = customer % 31 == 7 ? VULNERABLE : FIXED;
      var upgrade = customer % 3 == 0 ? 99 : 12 + customer * 7 % 20;
      world
          .having("environment.javaVersion", customer % 41 == 9 ? 8 : customer % 4 == 0 ? 21 : 17)
          .having("queues.count", customer * 37 % 600)
          .using(customer % 5 == 0 ? null : Integer.valueOf(-99))
          .with(
              1,
              habits.get(customer % habits.size()),
              customer * 30 / size,
              day -> day < upgrade ? first : "4.1.0");
    }

    for (var lastDay : List.of(3, 13, CHANGE_OF_IDS, 26, 35)) {
      publish(world.after(lastDay, hasIds, minGroup));
    }
  }

  /** Publishes a world, and fails if the oracle finds a fault. */
  private Published publish(World world) throws Exception {
    var published = Published.of(world, Files.createTempDirectory(folder, "world"));
    assertThat(Oracle.judge(world, published).faults()).as("%s", world).isEmpty();
    return published;
  }

  private static JsonNode chart(Published published, String id) {
    return Oracle.find(published.figures().at("/products/0/charts"), "id", id);
  }

  private static long headline(Published published, String id) {
    return Oracle.find(published.figures().at("/products/0/headlines"), "id", id)
        .path("number")
        .asLong(0);
  }

  /** Returns the points of a line, with 0 for a gap. */
  private static List<Long> line(Published published, String id, String series) {
    var chart = chart(published, id);
    var column =
        chart.path("columns").valueStream().map(JsonNode::asString).toList().indexOf(series);
    return chart.path("rows").valueStream().map(row -> row.path(column).asLong(0)).toList();
  }
}
