package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.installations;
import static dev.usagetelemetry.collector.oracle.Verdict.shares;
import static dev.usagetelemetry.collector.oracle.Verdict.text;
import static java.util.stream.Collectors.groupingBy;

import java.time.LocalDate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;

/** Judges the numbers of installations, which are estimates unless the same ids cover all days. */
final class InstallationChecks {

  /** Of an estimate, besides the square root of the number. */
  private static final double ERROR = 0.05;

  private static final Pattern SEEN_ONCE =
      Pattern.compile("([\\d,]+) of them seen on one day only");

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;
  private final Predicate<Message> isShortLived;

  InstallationChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
    this.isShortLived = oracle.isShortLived;
  }

  /** Together with the short-lived ones, they are all that are active. */
  void headline(JsonNode headline) {
    verdict.require(!headline.has("atMost"), "a range in spite of exact sizes", headline);
    verdict.require(
        world.hasIds() || text(headline, "words").contains("starts"),
        "a label that hides what is counted",
        headline);
    var all = oracle.active.all(Active.Unit.INSTALLATIONS);
    var lasting = oracle.active.lasting(Active.Unit.INSTALLATIONS);
    var tests =
        Oracle.find(oracle.product.path("headlines"), "id", "tests").path("number").asLong(0);
    var shown = headline.path("number");
    if (headline.has("fewerThan") || !oracle.mayBeUnlinked()) {
      verdict.fewerThan("installations", shown, headline.path("fewerThan"), all, false);
    }
    if (!shown.isNumber()) {
      return;
    }
    // With the ids of a week, no day's tests count beside those of the busiest one.
    var isExact =
        oracle.active.isLinked && !world.hidesNothing() && lasting.least() == lasting.most();
    verdict.within(
        "installations and tests",
        LongNode.valueOf(shown.asLong() + tests),
        isExact ? Range.exactly(all.truth()) : all);
    verdict.enough("installations", shown, all.most());
    if (world.hasIds()) {
      verdict.require(tests == 0, "tests apart in spite of ids", tests);
      seenOnce(text(headline, "words"), shown.asLong(), all, lasting);
    } else if (tests > 0) {
      verdict.within(
          "installations without tests",
          shown,
          new Range(lasting.least(), lasting.truth(), all.most()));
    }
    var truth = (tests > 0 ? lasting : all).truth();
    if (world.hasIds()) {
      oracle.measure("installations in percent", 100 * (shown.asDouble() / truth - 1));
    } else {
      withoutIds(text(headline, "words"), shown, truth);
    }
  }

  /** The words say how many are short-lived, if both they and the others are enough. */
  private void seenOnce(String words, long shown, Range all, Range lasting) {
    var once = SEEN_ONCE.matcher(words);
    if (once.find()) {
      var number = Long.parseLong(once.group(1).replace(",", ""));
      verdict.within("installations without tests", LongNode.valueOf(shown - number), lasting);
      verdict.enough("those seen once", LongNode.valueOf(number), (double) number);
    } else {
      verdict.require(
          Math.min(lasting.truth(), all.truth() - lasting.truth()) < world.minGroup()
              || world.days().size() == 1
              || !oracle.active.isLinked
              || lasting.least() != lasting.most(),
          "no word of those seen once",
          words);
    }
  }

  /** The number is an estimate of those at a time, unless its words say that it is only a bound. */
  private void withoutIds(String words, JsonNode shown, double truth) {
    var atATime =
        world.lately(7).stream()
            .filter(each -> each.day().isBefore(world.today()))
            .collect(groupingBy(Message::day))
            .values()
            .stream()
            .mapToDouble(day -> installations(day, _ -> true))
            .max()
            .orElse(0);
    var from = words.contains("or more") ? 0 : atATime;
    var to = words.contains("or fewer at a time") ? Double.POSITIVE_INFINITY : truth;
    verdict.between(words, shown, from == 0 ? 0 : least(from), most(to));
    var beyond = Math.max(0, Math.max(from - shown.asDouble(), shown.asDouble() - to));
    oracle.measure("installations in percent", 100 * beyond / truth);
    oracle.measure("a bound of installations in percent", 100 * (shown.asDouble() / truth - 1));
  }

  /** All days of the line count the same installations, and its caption says which. */
  void line(JsonNode chart) {
    var series = daysIncludeShortLived() ? "with tests" : "installations";
    oracle.eachDay(
        chart,
        (day, column, shown) -> day(day, column.equals("installations") ? series : column, shown));
  }

  private boolean daysIncludeShortLived() {
    var chart = oracle.chart("installations");
    var isAllShortLived =
        world.days().size() == 1 || world.lately(7).stream().allMatch(oracle.isShortLived);
    return world.hasIds()
        || world.withTests()
        || isAllShortLived
        || text(chart, "words").contains("includes new and short-lived installations on every day");
  }

  /** Without ids, it is between those that were up for a day and all starts. */
  private void day(LocalDate day, String series, JsonNode shown) {
    var nodes = world.on(day);
    if (world.hasIds()) {
      span(series, day, day, shown);
    } else {
      verdict.between(
          "installations on " + day,
          shown,
          Math.floor(shares(nodes, each -> !each.isYoung())),
          Math.ceil(shares(nodes, _ -> true)));
    }
  }

  /** Weeks and months count the installations that the days count. */
  void spans(JsonNode chart) {
    var isMonths = text(chart, "id").endsWith("months");
    for (var row : chart.path("rows")) {
      var from = LocalDate.parse(row.get(0).asString() + (isMonths ? "-01" : ""));
      var to = (isMonths ? from.plusMonths(1) : from.plusWeeks(1)).minusDays(1);
      for (var at = 1; at < row.size(); at++) {
        var series = chart.path("columns").get(at).asString();
        span(
            series.equals("installations") && daysIncludeShortLived() ? "with tests" : series,
            from,
            to,
            row.get(at));
      }
    }
  }

  private void span(String series, LocalDate from, LocalDate to, JsonNode shown) {
    var messages = world.during(from, to);
    var all = installations(messages, _ -> true);
    var lasting = installations(messages, isShortLived.negate());
    var what = "%s from %s to %s".formatted(series, from, to);
    var tests =
        messages.stream().filter(isShortLived).collect(groupingBy(Message::day)).values().stream()
            .mapToDouble(day -> installations(day, _ -> true))
            .max()
            .orElse(0);
    var truth = series.equals("with tests") ? lasting + tests : lasting;
    var clocks = installations(messages, Message::hasWrongClock);
    switch (series) {
      case "at least" -> verdict.between(what, shown, 0, all);
      case "at most" ->
          verdict.between(
              what, shown, all - Math.sqrt(all) / 2, Math.ceil(shares(messages, _ -> true)));
      case "installations", "with tests" -> {
        if (from.toEpochDay() / 90 != to.toEpochDay() / 90) {
          estimate(
              series + " across a change of ids",
              shown,
              lasting,
              lasting + tests + 2 * clocks,
              from);
        } else if (world.isBridged(to)) {
          verdict.between(
              what + ", after a change of ids",
              shown,
              least(truth - clocks),
              most(truth + 3 * clocks));
        } else if (clocks > 0) {
          verdict.between(what, shown, lasting - clocks, lasting + tests + 3 * clocks);
        } else {
          verdict.exact(what, shown, truth);
        }
      }
      default -> verdict.unknown(series);
    }
  }

  static double least(double truth) {
    return truth * (1 - ERROR) - Math.sqrt(truth);
  }

  private static double most(double truth) {
    return truth * (1 + ERROR) + Math.sqrt(truth);
  }

  private void estimate(String kind, JsonNode shown, double from, double to, LocalDate day) {
    verdict.between(kind + ", " + day, shown, least(from), most(to));
    if (shown.isNumber()) {
      verdict.measure(
          "a week or month across a change of ids in percent",
          from,
          100 * Math.max(0, Math.max(from - shown.asDouble(), shown.asDouble() - to)) / from);
    }
  }
}
