package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.count;
import static dev.usagetelemetry.collector.oracle.Verdict.installations;
import static dev.usagetelemetry.collector.oracle.Verdict.number;
import static dev.usagetelemetry.collector.oracle.Verdict.text;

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

  void bars(JsonNode chart) {
    var field = text(chart, "id");
    if (!text(chart, "kind").equals("BARS")) {
      verdict.unknown(field);
      return;
    }
    var rows = chart.path("rows");
    verdict.within(
        "all bars of " + field,
        LongNode.valueOf(total(chart)),
        active.bar(Unit.NODES, each -> true));
    for (var at = 0; at < rows.size(); at++) {
      var row = rows.get(at);
      var what = field + " " + row.get(0);
      var members = Oracle.group(field, row.get(0).asString(), Oracle.labels(chart));
      verdict.within(what, row.get(1), active.bar(Unit.NODES, members));
      verdict.percent(what, row.get(2), row.get(1).asDouble(), (double) total(chart));
      var installations = active.bar(Unit.INSTALLATIONS, members);
      // Without ids, a cluster whose nodes differ is a fraction in each of its bars.
      var least =
          world.hasIds()
              ? installations.least()
              : active.group(Unit.INSTALLATIONS, members, members.negate()).least();
      verdict.rounded(
          "installations of " + what,
          chart.path("installations").path(at),
          new Range(least, installations.truth(), installations.most()),
          1);
    }
  }

  /** The version of most installations has a bar, unless that would tell of a small rest. */
  void mostUsedVersion() {
    for (var version : Releases.AGES.keySet()) {
      Predicate<Message> runsIt = each -> each.version().equals(version);
      var only = active.group(Unit.INSTALLATIONS, runsIt, runsIt.negate()).least();
      var others = active.group(Unit.INSTALLATIONS, runsIt.negate(), runsIt).least();
      var nodes = active.bar(Unit.NODES, runsIt).least();
      if (Math.min(only, others) >= world.minGroup() && 2 * nodes > active.all(Unit.NODES).most()) {
        verdict.require(
            Oracle.labels(oracle.chart("version")).contains(version),
            "the version of most nodes has no bar",
            version);
      }
    }
  }

  /** Who is behind a point of a chart over time. */
  static Predicate<Message> line(String field, JsonNode chart, LocalDate day, String series) {
    if (List.of("commands", "jobs").contains(field)) {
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

  void overTime(String field, JsonNode chart) {
    oracle.eachDay(
        chart,
        (day, series, shown) -> {
          var truth = count(world.on(day), line(field, chart, day, series));
          var what = field + "." + series + " on " + day;
          if (field.equals("version")) {
            verdict.exact(what, shown, truth);
          } else {
            verdict.rounded(what, shown, Range.exactly(truth), 1);
          }
        });
  }

  void spread(JsonNode chart) {
    for (var row : chart.path("rows")) {
      for (var at = 1; at < row.size(); at++) {
        var version = chart.path("columns").get(at).asString();
        if (row.get(at).isNumber()) {
          var nodes = world.on(world.releases().date(version).plusDays(row.get(0).asLong()));
          verdict.percent(
              "the spread of " + version,
              row.get(at),
              count(nodes, each -> each.version().equals(version)),
              nodes.size());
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
      verdict.share(field, row.get(2), row.path(5), having, active.bar(Unit.NODES, each -> true));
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
