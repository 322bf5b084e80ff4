package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.count;
import static dev.usagetelemetry.collector.oracle.Verdict.installations;
import static dev.usagetelemetry.collector.oracle.Verdict.shares;
import static dev.usagetelemetry.collector.oracle.Verdict.text;
import static java.util.stream.Collectors.groupingBy;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** Judges the nodes by their version and their other fields. */
final class GroupChecks {

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;

  GroupChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
  }

  void bars(JsonNode chart) {
    var field = text(chart, "id");
    if (!text(chart, "kind").equals("BARS")) {
      verdict.unknown(field);
      return;
    }
    var rows = chart.path("rows");
    for (var at = 0; at < rows.size(); at++) {
      var row = rows.get(at);
      var what = field + " " + row.get(0);
      var members = Oracle.group(field, row.get(0).asString(), Oracle.labels(chart));
      verdict.exact(what, row.get(1), count(oracle.charted, members));
      verdict.percent(what, row.get(2), count(oracle.charted, members), oracle.charted.size(), 0);
      verdict.noFalseExtreme(
          what,
          row.get(2),
          count(oracle.everybody, members),
          count(oracle.everybody, members.or(each -> each.value(field) != null)));
      // Without ids, the restarts that uptimes show are taken off all groups alike.
      var starts = Math.rint(shares(oracle.charted, members));
      var servers =
          installations(oracle.everybody, each -> true) / shares(oracle.everybody, each -> true);
      verdict.between(
          "installations of " + what,
          chart.path("installations").path(at),
          world.hasIds() ? starts : InstallationChecks.least(starts * servers),
          starts);
    }
    var sum = rows.valueStream().mapToDouble(row -> row.get(2).asDouble()).sum();
    verdict.require(Math.abs(sum - 100) <= 0.051 * rows.size(), field + " adds up to", sum);
  }

  /** It has a bar, unless that would tell of a small rest. */
  void mostUsedVersion() {
    var most =
        Collections.max(
            oracle.everybody.stream()
                .collect(groupingBy(Message::version, Collectors.counting()))
                .entrySet(),
            Map.Entry.comparingByValue());
    var rest = oracle.everybody.size() - most.getValue();
    if (most.getValue() > rest && rest >= world.minGroup()) {
      verdict.require(
          Oracle.labels(oracle.chart("version")).contains(most.getKey()),
          "the version of most nodes has no bar",
          most);
    }
  }

  void overTime(String field, JsonNode chart) {
    var first = LocalDate.parse(chart.at("/rows/0/0").asString());
    oracle.eachDay(
        chart,
        (day, series, shown) -> {
          var row = chart.path("rows").get((int) ChronoUnit.DAYS.between(first, day));
          var beside =
              IntStream.range(1, row.size())
                  .filter(at -> row.get(at).isNumber())
                  .mapToObj(at -> chart.path("columns").get(at).asString())
                  .toList();
          var token = field + "." + series;
          var truth =
              count(
                  world.on(day),
                  List.of("commands", "jobs").contains(field)
                      ? each -> each.uses(token)
                      : Oracle.group(field, series, beside));
          if (field.equals("version")) {
            verdict.exact(token + " on " + day, shown, truth);
          } else {
            verdict.rounded(token + " on " + day, shown, truth, 0);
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
              nodes.size(),
              0);
        }
      }
    }
  }

  void latest(JsonNode headline) {
    Predicate<Message> isLatest = each -> Releases.LATEST.contains(each.version());
    var nodes = unlessUnanimous(isLatest);
    verdict.require(
        text(headline, "words").endsWith("4.3.0, 4.2.0 or 4.1.0"), "the latest versions", headline);
    var hasBars = Oracle.labels(oracle.chart("version")).containsAll(Releases.LATEST);
    verdict.percent(
        "the latest versions",
        headline.path("number"),
        count(nodes, isLatest),
        nodes.size(),
        hasBars ? 0 : verdict.halfStep());
    verdict.fewerThan(
        "the latest versions",
        headline.path("number"),
        headline.path("fewerThan"),
        count(nodes, isLatest),
        0);
  }

  /** The charted nodes, or everybody if they would say "all" or "none" against the others. */
  private List<Message> unlessUnanimous(Predicate<Message> which) {
    Predicate<List<Message>> agree =
        nodes -> nodes.stream().allMatch(which) || nodes.stream().noneMatch(which);
    return agree.test(oracle.charted) && !agree.test(oracle.everybody)
        ? oracle.everybody
        : oracle.charted;
  }

  void age(JsonNode headline) {
    var ages =
        oracle.charted.stream()
            .mapToDouble(
                each ->
                    (double)
                        ChronoUnit.DAYS.between(
                            world.releases().date(each.version()), world.last()))
            .sorted()
            .toArray();
    verdict.exact("the median age", headline.path("number"), ages[(ages.length - 1) / 2]);
  }

  void tally(JsonNode chart) {
    for (var row : chart.path("rows")) {
      var field = text(chart, "id") + "." + row.get(0).asString();
      var nodes = unlessUnanimous(each -> each.uses(field));
      var having = count(nodes, each -> each.uses(field));
      verdict.rounded(field, row.get(1), having, 0);
      verdict.percent(field, row.get(2), having, nodes.size(), verdict.halfStep());
      sum(field, row.get(3), each -> 1);
      sum(field, row.get(4), each -> 1);
    }
  }

  void total(JsonNode total) {
    verdict.keys(total, "field version overNodes atMost overInstallations");
    var field = text(total, "field");
    sum(field, total.path("overNodes"), each -> 1);
    sum(field, total.path("atMost"), each -> 1);
    sum(field, total.path("overInstallations"), Message::share);
  }

  /** Two significant digits. */
  private void sum(String field, JsonNode shown, ToDoubleFunction<Message> weight) {
    var truth =
        oracle.charted.stream()
            .mapToDouble(each -> each.number(field) * weight.applyAsDouble(each))
            .sum();
    var error = 0.5 + (world.isOwnFleet() ? 0 : truth / 20);
    verdict.between(
        "the sum of " + field,
        shown,
        Math.max(truth - error, Math.signum(count(oracle.everybody, each -> each.uses(field)))),
        truth + error);
  }

  void cross(JsonNode chart) {
    var fields = text(chart, "id").split(" by ", 2);
    var columns = chart.path("columns").valueStream().skip(1).map(JsonNode::asString).toList();
    for (var row : chart.path("rows")) {
      for (var at = 0; at < columns.size(); at++) {
        var truth =
            count(
                oracle.charted,
                Oracle.group(fields[0], row.get(0).asString(), Oracle.labels(chart))
                    .and(Oracle.group(fields[1], columns.get(at), columns)));
        verdict.between(
            text(chart, "id"), row.get(at + 1), Math.max(1, truth - world.minGroup() + 1), truth);
      }
    }
  }
}
