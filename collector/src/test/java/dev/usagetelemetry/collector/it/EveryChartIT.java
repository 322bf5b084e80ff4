package dev.usagetelemetry.collector.it;

import static dev.usagetelemetry.collector.it.KnownFleet.LAST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.usagetelemetry.collector.JobMq;
import dev.usagetelemetry.collector.Policies;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.it.KnownFleet.Node;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Walks every chart of a private and a public page in a browser, and compares what is drawn with
 * its table, its CSV file and the truth of a {@link KnownFleet}.
 */
@Tag("full")
class EveryChartIT {

  private static final int PUBLIC = 20;
  private static final Pattern NUMBER = Pattern.compile("\\d[\\d,]*(\\.\\d)?");

  enum Situation {
    ORDINARY,
    AFTER_AN_OUTAGE,
    SILENT_FOR_20_DAYS,
    WITH_A_LARGE_CUSTOMER
  }

  @TempDir Path folder;
  private KnownFleet fleet;
  private int minGroup;

  @ParameterizedTest
  @EnumSource
  void each_drawing_has_the_numbers_of_its_table_its_file_and_the_fleet(Situation situation)
      throws Exception {
    fleet =
        switch (situation) {
          case ORDINARY, SILENT_FOR_20_DAYS -> KnownFleet.ordinary();
          case AFTER_AN_OUTAGE -> KnownFleet.ordinary().afterAnOutage();
          case WITH_A_LARGE_CUSTOMER -> KnownFleet.withFirstClusterOf(60);
        };
    var product =
        new JobMq(
            folder.resolve("data"),
            Files.writeString(folder.resolve("job-mq.json"), JobMq.withDeprecations().toString()));
    fleet.storeIn(product);

    try (var tab = new Browser(folder).open()) {
      tab.emulate(1280, "light");
      for (var each : List.of(1, PUBLIC)) {
        minGroup = each;
        tab.load(
            publish(
                product, JobMq.TODAY.plusDays(situation == Situation.SILENT_FOR_20_DAYS ? 20 : 0)));
        var hidesNodes = situation == Situation.WITH_A_LARGE_CUSTOMER && minGroup == PUBLIC;
        requireFirstScreen(
            tab.evaluate("document.querySelector('main').innerText"), situation, hidesNodes);
        var charts = ShownChart.allIn(tab);

        assertThat(charts)
            .map(ShownChart::id)
            .contains("installations", "version", "environment.javaVersion", "uses:all");
        assertThat(charts).hasSizeGreaterThan(hidesNodes ? 6 : 18);
        for (var chart : charts) {
          requireFileIsTable(chart);
          requireDrawingIsTable(chart);
          requireTruth(chart);
          assertThat(hidesNodes && chart.headings().toString().contains("nodes"))
              .as("%s counts nodes", chart.id())
              .isFalse();
        }
      }
    }
  }

  private String publish(JobMq product, LocalDate today) throws Exception {
    var releases =
        KnownFleet.RELEASED.entrySet().stream()
            .map(each ->
                "job-mq %s %s %s"
                    .formatted(each.getKey(), each.getValue(), each.getValue().plusDays(120)));
    var list = Files.write(folder.resolve("versions.txt"), releases.toList());
    var records =
        Files.writeString(
            folder.resolve("osv.json"),
            Osv.record("CVE-2026-1", "HIGH", "introduced=0 fixed=3.0.0"));
    var policy =
        Policies.withAdvisories(
            Policies.of(
                new Threshold(minGroup),
                List.of(list),
                product.products(),
                List.of("configuration.webSocketTls", "queues.count"),
                false),
            Osv.read("job-mq", records, product.products(), warning -> {}));
    var page = folder.resolve(minGroup + ".html");
    return Files.writeString(page, Page.html(product.figures(policy, today))).toUri().toString();
  }

  private void requireFirstScreen(String text, Situation situation, boolean hidesNodes) {
    assertThat(text.contains("a few large installations")).isEqualTo(hidesNodes);
    switch (situation) {
      case ORDINARY ->
          assertThat(text)
              .contains("Active installations", "In use")
              .doesNotContain("stopped", "Far fewer")
              .matches(
                  _ ->
                      Pattern.compile("Version 3.0.0: \\d\\d% of the nodes on " + LAST)
                              .matcher(text)
                              .find()
                          == (minGroup == 1),
                  "names the new version only on the private page");
      case AFTER_AN_OUTAGE ->
          assertThat(text)
              .contains("than usual arrived on 2026-11-26, 2026-11-25, 2026-11-24")
              .doesNotContain("What has changed", "up from", "%, estimated", "stopped");
      case SILENT_FOR_20_DAYS ->
          assertThat(text)
              .containsOnlyOnce("The messages stopped after " + LAST)
              .contains(
                  "last used on " + LAST + ", then the messages stopped",
                  "share of installations until " + LAST)
              .doesNotContain(
                  "Active installations", "In use", "last 7 days", "latest three", "up from");
      case WITH_A_LARGE_CUSTOMER -> assertThat(text.contains("nodes on")).isEqualTo(!hidesNodes);
    }
  }

  private static void requireFileIsTable(ShownChart chart) {
    var lines =
        chart
            .csv()
            .lines()
            .map(line -> Stream.of(line.split(",(?=([^\"]*\"[^\"]*\")*[^\"]*$)", -1)));
    assertThat(
            lines.map(
                cells -> cells.map(cell -> plain(cell.replaceAll("^[\"']+|\"$", ""))).toList()))
        .as("the file of %s", chart.id())
        .isEqualTo(
            chart.table().stream()
                .map(row -> row.stream().map(EveryChartIT::plain).toList())
                .toList());
  }

  private static String plain(String cell) {
    return String.valueOf(number(cell) == null ? cell : number(cell));
  }

  private static @Nullable Double number(String cell) {
    return NUMBER.matcher(cell).matches() ? Double.valueOf(cell.replace(",", "")) : null;
  }

  private static void requireDrawingIsTable(ShownChart chart) {
    var names = chart.rows().stream().map(row -> row.get(0)).toList();
    if (chart.hasBars()) {
      assertThat(chart.text()).contains("share of " + chart.headings().get(1));
      assertThat(chart.names()).map(name -> name.replaceFirst(" \\(.*", "")).isEqualTo(names);
      for (var at = 0; at < names.size(); at++) {
        requireBar(chart, chart.rows().get(at), chart.series().get("share").get(at));
      }
      return;
    }
    for (var column = 1; column < chart.headings().size(); column++) {
      var heading = chart.headings().get(column);
      var line = chart.series().get(heading.replaceAll(" \\(.*|^installations, ", ""));
      for (var row : chart.rows()) {
        var at = chart.names().indexOf(row.get(0));
        var drawn = line == null || at < 0 ? null : line.get(at);
        var cell = number(row.get(column));
        // A line that would only cover the first one is not drawn, and a stack has no gaps.
        var isCovered =
            line == null && cell != null && cell.equals(number(row.get(1))) && column > 1;
        if (!isCovered && (cell != null || drawn == null || drawn != 0)) {
          assertThat(drawn).as("%s, %s, %s", chart.id(), row.get(0), heading).isEqualTo(cell);
        }
      }
    }
  }

  private static void requireBar(ShownChart chart, List<String> row, double length) {
    var percent = number(row.get(2));
    if (percent == null) {
      assertThat(length).isZero();
      assertThat(chart.texts()).contains("fewer than 20 installations", row.get(1));
      return;
    }
    var column = chart.headings().indexOf(chart.headings().get(2) + ", at most");
    var atMost = column < 0 ? null : number(row.get(column));
    assertThat(length)
        .as("%s, %s", chart.id(), row)
        .isEqualTo(atMost == null ? percent : (percent + atMost) / 2);
    assertThat(chart.texts())
        .as("the text beside %s, %s", chart.id(), row)
        .anyMatch(text ->
            text.matches("\\d+( to \\d+)?%.*")
                && Math.abs(Integer.parseInt(text.split("\\D", 2)[0]) - percent)
                    <= (percent < 1 || percent > 99 ? 1 : 0.5));
  }

  /** The errors are those that the manual states for a public page. A private one has none. */
  private void requireTruth(ShownChart chart) {
    for (var row : chart.rows()) {
      for (var column = 1; column < row.size(); column++) {
        var heading = chart.headings().get(column);
        var cell = row.get(column);
        if (cell.isEmpty() || heading.matches("released|support.*")) {
          continue;
        }
        var what = "%s, %s, %s".formatted(chart.id(), row.get(0), heading);
        var truth = truth(chart, row.get(0), heading);
        var bounds = NUMBER.matcher(cell).results().map(each -> number(each.group())).toList();
        if (cell.startsWith("fewer than")) {
          var unit = cell.endsWith("installations") ? "installations" : heading;
          assertThat(truth(chart, row.get(0), unit)).as(what).isLessThan(bounds.get(0));
        } else if (bounds.size() == 2) {
          assertThat(truth).as(what).isBetween(bounds.get(0), bounds.get(1));
        } else if (heading.endsWith("at most")) {
          assertThat(truth).as(what).isBetween(number(row.get(2)), bounds.get(0));
        } else if (!heading.startsWith("percent")
            || !chart.headings().get(3 % row.size()).endsWith("at most")
            || row.get(3).isEmpty()) {
          assertThat(bounds.get(0)).as(what).isCloseTo(truth, within(error(chart, heading, truth)));
        }
      }
    }
  }

  private double error(ShownChart chart, String heading, double truth) {
    var isExact =
        minGroup == 1
            || (chart.headings().get(0).equals("value") && !chart.text().contains("approximate"));
    if (heading.contains("percent")) {
      return isExact ? (chart.hasBars() ? 0.1 : 0.5) : 5;
    } else if (heading.contains("sum") || heading.contains("uses a day")) {
      return isExact ? 0 : truth / 20;
    }
    return isExact || chart.id().matches("nodes|installations.*") ? 0 : PUBLIC;
  }

  /** Counts what a cell claims to count. A heading without a unit, or an unknown chart, fails. */
  private double truth(ShownChart chart, String row, String heading) {
    var id = chart.id();
    var series = heading.replaceFirst(" \\(.*", "");
    var rows = chart.rows().stream().map(each -> each.get(0)).toList();
    var columns =
        chart.headings().stream().skip(1).map(each -> each.replaceFirst(" \\(.*", "")).toList();
    if (id.contains(" by ")) {
      var fields = id.split(" by ", 2);
      return count(
          heading,
          fleet.active(),
          group(fields[0], row, rows).and(group(fields[1], series, columns)),
          "");
    } else if (id.equals("uses:all") || id.equals("jobs")) {
      var field = id.equals("jobs") ? "jobs." + row : row.toLowerCase(Locale.ROOT);
      return count(heading, fleet.active(), node -> amount(node, field) > 0, field);
    } else if (chart.hasBars()) {
      return count(heading, fleet.active(), group(id, row, rows), "");
    }
    var day =
        id.equals("versions.spread")
            ? KnownFleet.RELEASED.get(series).plusDays(Integer.parseInt(row))
            : LocalDate.parse(row);
    var nodes = fleet.during(day, id.equals("installations.weeks") ? day.plusDays(6) : day);
    if (heading.contains("percent")) {
      assertThat(nodes).as("the nodes behind a percentage of %s", id).hasSizeGreaterThan(100);
    }
    var named =
        columns.stream()
            .filter(name ->
                !chart.rows().get(rows.indexOf(row)).get(columns.indexOf(name) + 1).isEmpty())
            .toList();
    var field = id.replaceFirst("^\\w+:", "");
    Predicate<Node> who =
        switch (id) {
          case "nodes",
              "installations",
              "installations.weeks",
              "daily:backups",
              "sum:queues.count" ->
              _ -> true;
          case "versions", "versions.spread" -> group("version", series, named);
          case "advisories.spread" -> group("version", "3.0.0", named).negate();
          case "trend:jobs" -> node -> amount(node, "jobs." + series) > 0;
          default -> group(field, series, named);
        };
    return count(heading, nodes, who, field);
  }

  private static double count(
      String heading, List<Node> nodes, Predicate<Node> who, String summed) {
    var unit = heading.replaceAll(".*\\(|\\)|, .*", "");
    return switch (unit) {
      case "nodes" -> nodes.stream().filter(who).count();
      case "installations" -> KnownFleet.installations(nodes, who);
      case "percent of nodes" -> 100.0 * nodes.stream().filter(who).count() / nodes.size();
      case "percent of installations" ->
          100.0 * KnownFleet.installations(nodes, who) / KnownFleet.installations(nodes, _ -> true);
      case "uses a day", "sum", "sum over nodes" ->
          nodes.stream().mapToInt(node -> amount(node, summed)).sum();
      default -> throw new AssertionError("the heading " + heading + " names no unit");
    };
  }

  private static int amount(Node node, String field) {
    return (Integer) node.values().getOrDefault(field, 0);
  }

  /** Returns who is in the group with this name, such as "17", "2 to 4" or "other". */
  private static Predicate<Node> group(String field, String name, List<String> beside) {
    if (name.endsWith("other")) {
      return beside.stream()
          .filter(each -> !each.equals(name))
          .map(each -> group(field, each, beside))
          .reduce(_ -> false, Predicate::or)
          .negate();
    } else if (name.matches("\\d+ to \\d+.*")) {
      var ends = NUMBER.matcher(name).results().map(each -> number(each.group())).toList();
      return node -> ends.get(0) <= amount(node, field) && amount(node, field) <= ends.get(1);
    }
    return node -> node.values().getOrDefault(field, 0).toString().equals(name);
  }
}
