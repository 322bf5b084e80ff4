package dev.usagetelemetry.collector.suppression;

import static dev.usagetelemetry.collector.suppression.RandomFleet.LAST;
import static dev.usagetelemetry.collector.suppression.RandomFleet.STATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.usagetelemetry.collector.suppression.RandomFleet.Report;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;

/**
 * Counts the nodes of a {@link RandomFleet} that a published figure stands for, and fails if they
 * are too few. It uses no code of the collector. A figure that it does not know fails too.
 */
final class Judge {

  private static final Pattern RANGE = Pattern.compile("(\\d+)(?: to (\\d+))?(?: days)?");
  private static final Pattern VANISHED =
      Pattern.compile(
          "About (\\d+) nodes were never seen again after version (\\S+), (?:(where \\d+ would be)|far more than) usual");
  private static final Pattern SHARE =
      Pattern.compile(".*: (\\d+)% of the nodes, \\w+ from (\\d+)%");
  private static final Pattern AVERAGE =
      Pattern.compile("(\\d+) installations on a typical day, \\w+ from (\\d+)");

  private final RandomFleet fleet;
  private final int minGroup;
  private final JsonNode product;

  /** Who counts in the sums of uses, and in changes. */
  private final Predicate<Report> isInUse;

  /** Who may count in the charts of the last day, which keep some tests. */
  private final Predicate<Report> isCharted;

  /**
   * A judge of the figures of one run.
   *
   * @param product as figures.json has it
   */
  Judge(RandomFleet fleet, int minGroup, boolean withTests, JsonNode product) {
    this.product = product;
    var testsLeftOut = product.path("tests").asLong(0);
    this.fleet = fleet;
    this.minGroup = minGroup;
    var tests = count(on(LAST).and(Report::isTest));
    var keepsTests = withTests || fleet.days().size() == 1 || tests == count(on(LAST));
    this.isInUse = report -> keepsTests || !report.isTest();
    this.isCharted = on(LAST).and(report -> testsLeftOut < tests || !report.isTest());
    assertThat(testsLeftOut).isLessThanOrEqualTo(tests);
    noneOrEnough("tests that are left out", testsLeftOut);
  }

  void product(long nodes) {
    trend("nodes", "nodes", LAST, nodes);
  }

  void headline(String id, long number) {
    switch (id) {
      case "installations", "installations.at_most" -> {
        enough(id, count(since(LAST.minusDays(29))));
        // The lower end of "1 to 40" says nothing.
        enough(id, number == 1 && id.equals("installations") ? minGroup : number);
      }
      case "tests" -> enough(id, Math.min(number, count(Report::isTest)));
      case "versions.latest", "versions.unsupported", "versions.ending" ->
          ofVersions(id, number, LAST);
      case "versions.latest.fewer_than",
          "versions.unsupported.fewer_than",
          "versions.ending.fewer_than",
          "versions.affected.fewer_than" ->
          assertThat(number).isEqualTo(minGroup);
      case "versions.affected" ->
          enough(id, count(running(ExposureOutputs.VERSIONS.getOrDefault("affected", List.of()))));
      case "versions.age" -> enough(id, count(isCharted));
      default -> fail("unknown headline " + id);
    }
  }

  void trend(String chart, String series, LocalDate day, long number) {
    var what = chart + " " + series + " on " + day;
    switch (chart) {
      case "nodes" -> exactly(what, number, count(on(day)));
      case "versions" -> {
        var nodes = count(on(day).and(having("version", series)));
        exactly(what, number, series.equals("other") ? Math.min(number, nodes) : nodes);
        noneOrEnough("all but " + what, count(on(day)) - number);
      }
      case "installations" -> enough(what, Math.min(number, count(on(day))));
      case "installations.weeks" ->
          enough(what, Math.min(number, count(during(day, day.plusWeeks(1)))));
      case "installations.months" ->
          enough(what, Math.min(number, count(during(day, day.plusMonths(1)))));
      case "daily:deliveries", "daily:backups", "sum:queues.count" ->
          sum(chart.substring(chart.indexOf(':') + 1), number, on(day).and(isInUse));
      case "daily:logins" -> sum("logins." + series, number, on(day).and(isInUse));
      case "advisories.spread" -> ofVersions(what, number, day);
      default -> fail("unknown chart " + chart);
    }
  }

  /**
   * Those with one of some versions. Only nobody, everybody and "all but a few" are no multiples.
   */
  void exposed(List<String> versions, long number, boolean isAllOrMost) {
    if (number > 0) {
      enough("those that run " + versions, Math.min(number, count(running(versions))));
      assertThat(isAllOrMost || number % minGroup == 0).as("%d is rounded", number).isTrue();
    }
  }

  /**
   * Some of the nodes of some days, as a multiple of the smallest group. Zero stands for nobody,
   * and {@code most} for all but a few.
   */
  void rounded(
      String what, long number, long most, Predicate<Report> who, LocalDate first, LocalDate last) {
    if (number > 0) {
      enough(what, Math.min(number, count(during(first, last.plusDays(1)).and(who))));
      assertThat(number % minGroup == 0 || number == most).as("%s is rounded", what).isTrue();
    }
  }

  int minGroup() {
    return minGroup;
  }

  private Predicate<Report> running(List<String> versions) {
    return on(LAST)
        .and(
            report ->
                versions.contains(
                    String.valueOf(report.values().getOrDefault("version", "absent"))));
  }

  /** A point on the curve of a release. */
  void spread(String version, long days) {
    var day = RandomFleet.released(version).plusDays(days);
    enough(version + " on " + day, count(on(day).and(having("version", version))));
  }

  void group(String field, String value, long nodes) {
    var what = field + " " + value;
    var members = having(field, value);
    enough(what, Math.min(nodes, count(isCharted.and(members))));
    if (!List.of("clients", "jobs").contains(field) && !value.equals("other")) {
      assertThat(nodes)
          .as(what)
          .isBetween(count(on(LAST).and(members).and(isInUse)), count(on(LAST).and(members)));
    }
    if (field.equals("version") && !value.equals("other")) {
      noneOrEnough("tests of " + what, count(on(LAST).and(members)) - nodes);
    }
  }

  /** What a reader gets by subtracting all bars of a chart from the total. */
  void remainder(String field, long nodes) {
    noneOrEnough("the rest of " + field, nodes);
  }

  void installations(String field, String value, long installations) {
    enough(
        "installations of " + field + " " + value,
        Math.min(installations, count(isCharted.and(having(field, value)))));
  }

  void cross(String field, String value, String by, String byValue, long nodes) {
    var truth = count(isCharted.and(having(field, value)).and(having(by, byValue)));
    enough(String.join(" ", field, value, by, byValue), Math.min(nodes, truth));
  }

  void users(String field, long users) {
    var lately = since(LAST.minusDays(6));
    enough("those that count " + field, count(lately));
    if (users > 0) {
      enough(
          "users of " + field,
          Math.min(users, count(lately.and(report -> report.number(field) > 0))));
    }
  }

  void usesPerDay(String field, long uses, boolean isUpperEnd) {
    sum(field, uses, on(LAST).and(isInUse).and(report -> !isUpperEnd || isCoarse(report)));
  }

  /** What a total is summed over. */
  enum Over {
    NODES,
    /** The upper end differs from the lower one by the coarse nodes. */
    COARSE_NODES,
    INSTALLATIONS
  }

  void total(String field, String version, Over over, long total) {
    Predicate<Report> contributes =
        switch (over) {
          case NODES -> report -> true;
          case COARSE_NODES -> Judge::isCoarse;
          case INSTALLATIONS -> report -> !report.has(STATE, "Client");
        };
    sum(version.isEmpty() ? field : field + "/" + version, total, isCharted.and(contributes));
  }

  void change(String sentence) {
    var words = sentence.replaceAll("(?<=\\d),(?=\\d{3})", "");
    var vanished = VANISHED.matcher(words);
    var share = SHARE.matcher(words);
    var average = AVERAGE.matcher(words);
    if (vanished.matches()) {
      var runsIt = having("version", vanished.group(2));
      enough(words, Math.min(Long.parseLong(vanished.group(1)), gone(runsIt)));
      if (vanished.group(3) != null) {
        noneOrEnough("the nodes behind: " + words, gone(runsIt.negate()));
      }
    } else if (share.matches()) {
      assertThat(percentsOfBars()).as(words).contains(Long.parseLong(share.group(1)));
      percent(words, Long.parseLong(share.group(2)), LAST.minusDays(30));
    } else if (average.matches()) {
      enough(words, Math.min(Long.parseLong(average.group(1)), Long.parseLong(average.group(2))));
    } else {
      fail("unknown sentence: " + words);
    }
  }

  /**
   * A count of the inventory. It must be the sum of some bars of a product's chart, or else a
   * reader could subtract the two.
   *
   * @param bars the nodes of each value that it claims to count
   */
  void inventory(String field, Map<String, Long> bars, long nodes) {
    var what = "the inventory's " + field + " " + bars.keySet();
    assertThat(nodes).as(what).isEqualTo(bars.values().stream().mapToLong(Long::longValue).sum());
    noneOrEnough(what, nodes);
    bars.forEach((value, count) -> enough(what, count));
  }

  /** The mere name of a value tells that somebody has it. */
  void names(String output, String field, List<String> values) {
    for (var value : values) {
      if (output.contains(value)) {
        var largest =
            fleet.days().stream().mapToLong(day -> count(on(day).and(having(field, value)))).max();
        enough("the name " + value, largest.orElse(0));
      }
    }
  }

  /** Servers that have been silent for a week. A client has no lasting id. */
  private long gone(Predicate<Report> which) {
    var servers =
        which.and(report -> report.values().containsKey("version") && !report.has(STATE, "Client"));
    return count(servers) - count(servers.and(since(LAST.minusDays(6))));
  }

  /** It must be the percentage of a rounded count, whatever the true one is. */
  private void percent(String what, long percent, LocalDate day) {
    var all = count(on(day).and(isInUse));
    enough(what, all);
    assertThat(roundedParts(all).map(part -> wholePercent(part, all))).as(what).contains(percent);
  }

  /** It must follow from whole groups of a chart of versions, and a rounded part of "other". */
  private void ofVersions(String what, long percent, LocalDate day) {
    var possible = new HashSet<Long>();
    for (var groups :
        day.equals(LAST) ? List.of(versionsOn(day), bars("version")) : List.of(versionsOn(day))) {
      var all = groups.values().stream().mapToLong(Long::longValue).sum();
      enough(what, all);
      var sums = new HashSet<>(roundedParts(groups.getOrDefault("other", 0L)).boxed().toList());
      sums.add(minGroup / 2L);
      groups.remove("other");
      groups.values().forEach(nodes -> sums.addAll(sums.stream().map(sum -> sum + nodes).toList()));
      sums.stream()
          .filter(sum -> sum == 0 || sum >= minGroup)
          .forEach(sum -> possible.add(wholePercent(sum, all)));
    }
    assertThat(possible).as(what).contains(percent);
  }

  private LongStream roundedParts(long all) {
    return LongStream.concat(
        LongStream.of(all, Math.max(0, all - minGroup / 2)),
        LongStream.rangeClosed(0, all / minGroup).map(groups -> groups * minGroup));
  }

  static long wholePercent(long part, long all) {
    return part == 0
        ? 0
        : part >= all ? 100 : Math.max(1, Math.min(99, Math.round(100.0 * part / all)));
  }

  private List<Long> percentsOfBars() {
    var all = product.path("nodes").asLong() - product.path("tests").asLong();
    return product
        .path("charts")
        .valueStream()
        .filter(chart -> chart.path("kind").asString().equals("BARS"))
        .flatMap(chart -> chart.path("rows").valueStream())
        .map(row -> wholePercent(row.get(1).asLong(), all))
        .toList();
  }

  /** The nodes of each value in a chart of the last day. */
  Map<String, Long> bars(String field) {
    var bars = new HashMap<String, Long>();
    chart(field).path("rows").forEach(row -> bars.put(row.get(0).asString(), row.get(1).asLong()));
    return bars;
  }

  /** A day in the chart of versions over time. */
  Map<String, Long> versionsOn(LocalDate day) {
    var chart = chart("versions");
    var groups = new HashMap<String, Long>();
    for (var row : chart.path("rows")) {
      for (var at = 1; at < row.size(); at++) {
        if (row.get(0).asString().equals(day.toString()) && row.get(at).isNumber()) {
          groups.put(chart.path("columns").get(at).asString(), row.get(at).asLong());
        }
      }
    }
    return groups;
  }

  private JsonNode chart(String id) {
    return product
        .path("charts")
        .valueStream()
        .filter(chart -> chart.path("id").asString().equals(id))
        .findAny()
        .orElse(product.path("no such chart"));
  }

  /** A point in the trend of a field. */
  void fieldTrend(String field, String series, LocalDate day, long nodes) {
    Predicate<Report> who =
        List.of("jobs", "logins").contains(field)
            ? report -> report.number(field + "." + series) > 0
            : having(field, series);
    var all = count(on(day));
    rounded(
        field + " " + series + " on " + day,
        nodes,
        count(on(day).and(who)) == all ? all : all - minGroup / 2,
        who,
        day,
        day);
  }

  private void sum(String field, long sum, Predicate<Report> among) {
    enough("the sum of " + field, count(among.and(report -> sum == 0 || report.number(field) > 0)));
  }

  private static boolean isCoarse(Report report) {
    return !report.values().containsKey("environment.javaVersion");
  }

  /** Any node may be in "other". */
  private static Predicate<Report> having(String field, String value) {
    var range = RANGE.matcher(value);
    var isRange = range.matches();
    return report -> {
      if (field.equals("clients")) {
        return report.number("clients/" + value) > 0;
      }
      if (field.equals("jobs")) {
        return report.number("jobs." + value) > 0;
      } else if (field.equals("components")) {
        return report.values().containsKey("components/" + value);
      } else if (field.equals("version") && value.endsWith(".x")) {
        return report.values().get(field) instanceof String version
            && RandomFleet.line(version).equals(value);
      }
      var actual = field.equals("gossip") ? report.members().size() : report.value(field);
      if (value.equals("other")) {
        return true;
      } else if (actual instanceof Integer number && isRange) {
        var to = range.group(range.group(2) == null ? 1 : 2);
        return number >= Integer.parseInt(range.group(1)) && number <= Integer.parseInt(to);
      } else if (actual instanceof Boolean flag) {
        return value.equals(flag ? "yes" : "no");
      }
      return value.equals(actual == null ? "absent" : actual);
    };
  }

  private static Predicate<Report> on(LocalDate day) {
    return report -> report.day().equals(day);
  }

  private static Predicate<Report> since(LocalDate day) {
    return report -> !report.day().isBefore(day);
  }

  private static Predicate<Report> during(LocalDate first, LocalDate end) {
    return since(first).and(since(end).negate());
  }

  private long count(Predicate<Report> which) {
    return fleet.reports().stream().filter(which).mapToInt(Report::node).distinct().count();
  }

  private void exactly(String what, long published, long truth) {
    assertThat(published).as(what).isEqualTo(truth);
    enough(what, truth);
  }

  private void noneOrEnough(String what, long nodes) {
    if (nodes != 0) {
      enough(what, nodes);
    }
  }

  private void enough(String what, long nodes) {
    assertThat(nodes).as("nodes of %s", what).isGreaterThanOrEqualTo(minGroup);
  }
}
