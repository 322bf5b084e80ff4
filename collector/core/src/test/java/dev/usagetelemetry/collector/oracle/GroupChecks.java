package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.count;
import static dev.usagetelemetry.collector.oracle.Verdict.installations;
import static dev.usagetelemetry.collector.oracle.Verdict.number;
import static dev.usagetelemetry.collector.oracle.Verdict.text;
import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.oracle.Active.Unit;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;

/** Judges the nodes by their version and their other fields. */
final class GroupChecks {

  private static final List<String> TALLIES = List.of("commands", "jobs");

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;
  private final Active active;

  GroupChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
    this.active = oracle.active;
  }

  /** The nodes of all bars of a chart. */
  static long total(JsonNode chart) {
    return chart.path("rows").valueStream().mapToLong(row -> row.get(1).asLong()).sum();
  }

  static boolean countsInstallations(JsonNode chart) {
    return !chart.path("installations").isEmpty();
  }

  void bars(JsonNode chart) {
    var field = text(chart, "id");
    if (!text(chart, "kind").equals("BARS")) {
      verdict.unknown(field);
      return;
    }
    var rows = chart.path("rows");
    if (hidesARest(chart)) {
      // Without ids, a node is known to be only a part of an installation.
      var rest = Oracle.group(field, "other", Oracle.labels(chart));
      verdict.require(
          active.group(Unit.INSTALLATIONS, rest, rest.negate()).least() < world.minGroup(),
          "a bar is hidden without a cause",
          field);
    }
    if (oracle.hidesNodes() || (countsInstallations(chart) && !world.hidesNothing())) {
      for (var at = 0; at < rows.size(); at++) {
        verdict.require(
            rows.get(at).valueStream().noneMatch(JsonNode::isNumber),
            "a count of nodes",
            rows.get(at));
        installations(chart, at);
      }
      return;
    }
    verdict.within(
        "all nodes", LongNode.valueOf(oracle.allNodes), active.bar(Unit.NODES, _ -> true));
    var isApproximate = isApproximate(chart);
    verdict.require(
        isApproximate || total(chart) == oracle.allNodes, "a rest beside the bars of", field);
    for (var at = 0; at < rows.size(); at++) {
      var row = rows.get(at);
      var what = field + " " + row.get(0);
      var members = Oracle.group(field, row.get(0).asString(), Oracle.labels(chart));
      var nodes = active.bar(Unit.NODES, members);
      verdict.require(row.get(1).isNumber(), "a bar without a number", what);
      verdict.within(what, row.get(1), nodes.widened(error(chart, row.get(0).asString())));
      if (isApproximate) {
        var atMost =
            row.path(
                chart
                    .path("columns")
                    .valueStream()
                    .map(JsonNode::asString)
                    .toList()
                    .indexOf("percent at most"));
        verdict.share(what, row.get(2), atMost, nodes, Range.exactly((double) oracle.allNodes));
      } else {
        verdict.percent(what, row.get(2), row.get(1).asDouble(), (double) total(chart));
      }
      installations(chart, at);
    }
  }

  private void installations(JsonNode chart, int at) {
    var field = text(chart, "id");
    var label = Oracle.labels(chart).get(at);
    var what = "installations of " + field + " " + label;
    var members = Oracle.group(field, label, Oracle.labels(chart));
    var truth = active.bar(Unit.INSTALLATIONS, members);
    // Without ids, a cluster whose nodes differ is a fraction in each of its bars.
    var least =
        world.hasIds()
            ? truth.least()
            : active.group(Unit.INSTALLATIONS, members, members.negate()).least();
    var range = new Range(least, truth.truth(), truth.most());
    var shown = chart.path("installations").path(at);
    verdict.rounded(what, shown, range, isApproximate(chart) ? 2 : 1);
    verdict.enough(what, shown, truth.most());
    if (world.hasIds() || !world.hidesNothing()) {
      var percent = chart.path("installationsPercent").path(at);
      var atMost = chart.path("installationsPercentAtMost").path(at);
      verdict.require(percent.isNumber() == shown.isNumber(), "a bar without a percentage", what);
      verdict.share(what + " in percent", percent, atMost, range, active.all(Unit.INSTALLATIONS));
      verdict.require(
          !atMost.isNumber() || atMost.asInt() == 99 || atMost.asInt() - percent.asInt() > 10,
          "a range whose middle would do",
          what);
    }
    if (active.isLinked && !text(chart, "words").contains("approximate")) {
      verdict.within(what + ", which pass for exact", shown, range);
    }
  }

  /** Returns whether some nodes may be in none of the bars of an approximate chart. */
  boolean hidesARest(JsonNode chart) {
    var rest = Oracle.group(text(chart, "id"), "other", Oracle.labels(chart));
    return isApproximate(chart)
        && !Oracle.labels(chart).contains("other")
        && active.bar(Unit.NODES, rest).most() > 0;
  }

  /** Returns whether a chart tells its readers that not all its numbers are exact. */
  static boolean isApproximate(JsonNode chart) {
    return text(chart, "words").contains("Some numbers are approximate");
  }

  /** Returns whether all of several bars are round numbers, except one that has the remainder. */
  static boolean looksRounded(JsonNode chart, int minGroup) {
    var rows = chart.path("rows");
    return rows.size() > 1
        && rows.valueStream().filter(bar -> bar.get(1).asLong() % minGroup != 0).count() <= 1;
  }

  /**
   * Returns the stated error of the nodes in a bar: that of a blurred bar, and that of a rounded
   * one.
   */
  double error(JsonNode chart, String label) {
    var row = chart.path("rows").path(Oracle.labels(chart).indexOf(label));
    if (!isApproximate(chart) || !row.path(1).isNumber()) {
      return 0;
    }
    var field = text(chart, "id");
    var hidden = Oracle.group(field, "other", Oracle.labels(chart));
    var both = Oracle.group(field, label, Oracle.labels(chart)).or(hidden);
    var blur =
        hidesARest(chart)
            ? Math.max(active.bar(Unit.NODES, hidden).most(), halfAGroup(world.lately(7), both))
            : 0;
    var rounding =
        looksRounded(chart, world.minGroup()) ? Math.min(2, chart.path("rows").size() - 1) : 0;
    return blur + rounding * halfAGroup(world.lately(7), _ -> true);
  }

  /** Returns the nodes of half a smallest group of installations of the usual size, rounded up. */
  private double halfAGroup(List<Message> messages, Predicate<Message> who) {
    return verdict.halfStep()
        * messages.stream().filter(who).collect(groupingBy(Message::day)).values().stream()
            .mapToDouble(day -> Math.ceil(day.size() / Verdict.shares(day, _ -> true) - 1e-6))
            .max()
            .orElse(1);
  }

  /** Who is behind a point of a chart over time. */
  static Predicate<Message> line(String field, JsonNode chart, LocalDate day, String series) {
    if (TALLIES.contains(field)) {
      return each -> each.uses(field + "." + series);
    }
    var first = LocalDate.parse(chart.at("/rows/0/0").asString());
    var row = chart.path("rows").get((int) ChronoUnit.DAYS.between(first, day));
    var beside =
        IntStream.range(1, row.size())
            .filter(at -> row.get(at).isNumber())
            .mapToObj(at -> chart.path("columns").get(at).asString())
            .toList();
    return Oracle.group(field, series, beside);
  }

  /** The manual allows a point an error of one smallest group in nodes, whoever is hidden. */
  void overTime(String field, JsonNode chart) {
    oracle.eachDay(
        chart,
        (day, series, shown) -> {
          var truth = count(world.on(day), line(field, chart, day, series));
          var what = field + "." + series + " on " + day;
          var error = world.hidesNothing() || truth == 0 ? 0 : world.minGroup();
          verdict.between(what, shown, Math.max(Math.signum(truth), truth - error), truth + error);
        });
  }

  void spread(JsonNode chart) {
    for (var row : chart.path("rows")) {
      for (var at = 1; at < row.size(); at++) {
        var version = chart.path("columns").get(at).asString();
        if (row.get(at).isNumber()) {
          // The chart of versions over time has the same nodes, and is judged against the truth.
          var day = world.releases().date(version).plusDays(row.get(0).asLong());
          verdict.percent(
              "the spread of " + version,
              row.get(at),
              oracle.point("versions", day, version).asDouble(0),
              world.on(day).size());
          verdict.require(
              world.hidesNothing() || world.on(day).size() >= 5 * world.minGroup(),
              "a percentage that rounding may move by over 10 points",
              row);
        }
      }
    }
  }

  void latest(JsonNode headline) {
    Predicate<Message> isLatest = each -> Releases.LATEST.contains(each.version());
    verdict.require(
        text(headline, "words").endsWith("4.3.0, 4.2.0 or 4.1.0"), "the latest versions", headline);
    oracle.share(
        "the latest versions",
        headline.path("number"),
        headline,
        "atMost",
        unit -> active.group(unit, isLatest, isLatest.negate()));
  }

  /** At most half have an older node, and more than half have one that is as old. */
  void age(JsonNode headline) {
    var days = headline.path("number").asLong();
    ToLongFunction<Message> age =
        each -> ChronoUnit.DAYS.between(world.releases().date(each.version()), world.last());
    var all = active.all(oracle.unit);
    verdict.require(
        2 * active.risk(oracle.unit, each -> age.applyAsLong(each) > days).least() <= all.most() + 1
            && 2 * active.risk(oracle.unit, each -> age.applyAsLong(each) >= days).most() + 1
                > all.least(),
        "the median age",
        days);
  }

  void tally(JsonNode chart) {
    for (var row : chart.path("rows")) {
      var field = text(chart, "id") + "." + row.get(0).asString();
      var having = active.bar(Unit.NODES, each -> each.uses(field));
      verdict.between(
          field, row.get(1), Math.signum(having.least()), having.most() + verdict.halfStep());
      verdict.share(field, row.get(2), row.path(5), having, active.bar(Unit.NODES, _ -> true));
      verdict.enough(
          field, row.get(1), active.bar(Unit.INSTALLATIONS, each -> each.uses(field)).most());
      sum(field, row.get(3), Unit.NODES);
      sum(field, row.get(4), Unit.NODES);
    }
  }

  void sums(JsonNode total) {
    var field = text(total, "field");
    verdict.keys(total, "field version overNodes atMost overInstallations");
    sum(field, total.path("overNodes"), Unit.NODES);
    sum(field, total.path("atMost"), Unit.NODES);
    sum(field, total.path("overInstallations"), Unit.INSTALLATIONS);
  }

  /** Two significant digits. The nodes of a cluster have equal counts. */
  private void sum(String field, JsonNode shown, Unit unit) {
    var least = 0.0;
    var most = 0.0;
    for (long value :
        world.lately(7).stream().mapToLong(each -> each.number(field)).distinct().toArray()) {
      var having = active.bar(unit, each -> each.number(field) == value);
      least += value * having.least();
      most += value * having.most();
    }
    var digits = world.hidesNothing() ? 0 : 0.05;
    verdict.between(
        "the sum of " + field, shown, least * (1 - digits) - 0.5, most * (1 + digits) + 0.5);
    verdict.enough(
        "the sum of " + field,
        shown,
        active.bar(Unit.INSTALLATIONS, each -> each.uses(field)).most());
  }

  void cross(JsonNode chart) {
    var fields = text(chart, "id").split(" by ", 2);
    var columns = chart.path("columns").valueStream().skip(1).map(JsonNode::asString).toList();
    var step =
        world.hidesNothing() ? 1 : number(text(chart, "words").replaceAll("[^\\d]", "")).asDouble();
    for (var row : chart.path("rows")) {
      for (var at = 0; at < columns.size(); at++) {
        var who =
            Oracle.group(fields[0], row.get(0).asString(), Oracle.labels(chart))
                .and(Oracle.group(fields[1], columns.get(at), columns));
        var truth = active.bar(Unit.NODES, who);
        verdict.between(
            text(chart, "id"),
            row.get(at + 1),
            Math.max(1, truth.least() - step + 1),
            truth.most());
        verdict.require(
            row.get(at + 1).isNumber() || truth.least() < step,
            "a large cell is left to subtraction",
            row);
        verdict.enough(
            text(chart, "id"), row.get(at + 1), active.bar(Unit.INSTALLATIONS, who).most());
      }
    }
  }
}
