package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.text;

import dev.usagetelemetry.collector.oracle.Active.Unit;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;

/**
 * Reads the figures as somebody would who wants to learn about one customer: it looks at what each
 * number stands for, subtracts numbers from their totals and from each other, and looks for gaps.
 * Nothing that it finds may be about fewer installations than the smallest group.
 */
final class CuriousReader {

  private record Bar(String name, Predicate<Message> who, Unit unit, JsonNode count) {}

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;

  CuriousReader(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
  }

  void read() {
    if (world.hidesNothing()) {
      return;
    }
    verdict.enough(
        "the nodes", oracle.product.path("nodes"), world.seeming(oracle.everybody, _ -> true));
    var bars = new ArrayList<List<Bar>>();
    for (var chart : oracle.product.path("charts")) {
      var id = text(chart, "id");
      if (text(chart, "kind").equals("BARS") && !id.equals(Component.FIELD)) {

        bars.add(bars(chart));
      } else if (id.equals("nodes")) {
        oracle.eachDay(
            chart,
            (day, _, shown) ->
                verdict.enough("nodes on " + day, shown, world.seeming(world.on(day), _ -> true)));
      } else if (id.startsWith("daily:")) {
        lines(
            chart,
            (_, series) ->
                each -> each.uses(id.equals("daily:commands") ? "commands." + series : series));
      }
    }
    lines(
        oracle.chart("versions"),
        (day, series) -> GroupChecks.line("version", oracle.chart("versions"), day, series));
    for (var chart : oracle.product.path("trends")) {
      lines(
          chart,
          (day, series) ->
              GroupChecks.line(text(chart, "id").replace("trend:", ""), chart, day, series));
    }
    subtractVersions(oracle.chart("versions"));
    subtractCharts(bars);
    subtractFromTheTotal();
  }

  /**
   * What a blurred number leaves of its total must not follow the hidden group. It is a multiple of
   * half a smallest group, unless the number is the least that may be shown.
   */
  void blurred(String what, long least, long rest) {
    verdict.require(
        looksBlurred(least, rest), what + " leaves a rest that follows the hidden group", rest);
  }

  boolean looksBlurred(long least, long rest) {
    var minGroup = world.minGroup();
    return least == minGroup || 2 * rest % minGroup == 0 || (2 * rest + 1) % minGroup == 0;
  }

  /** Returns the exact bars. Each bar stands for enough, and no rest tells of a small group. */
  private List<Bar> bars(JsonNode chart) {
    var field = text(chart, "id");
    var unit = GroupChecks.countsInstallations(chart) ? Unit.INSTALLATIONS : Unit.NODES;
    var bars = new ArrayList<Bar>();
    var numbers = new ArrayList<Long>();
    for (var label : Oracle.labels(chart)) {
      var at = numbers.size();
      var count =
          unit == Unit.NODES
              ? chart.path("rows").get(at).get(1)
              : chart.path("installations").get(at);
      var bar =
          new Bar(
              field + " " + label, Oracle.group(field, label, Oracle.labels(chart)), unit, count);
      verdict.enough(bar.name, count, oracle.active.bar(Unit.INSTALLATIONS, bar.who).most());
      numbers.add(count.asLong());
      if (!label.equals("other")) {
        bars.add(bar);
      }
    }
    var nodes = oracle.active.lastingNodes();
    if (!GroupChecks.isApproximate(chart)) {
      verdict.require(
          unit == Unit.INSTALLATIONS
              || numbers.size() == 1
              || Verdict.installations(nodes, _ -> true) == nodes.size(),
          "exact nodes beside clusters",
          field);
      return List.copyOf(bars);
    }
    var hidden = Oracle.group(field, "other", Oracle.labels(chart));
    var rest = oracle.total(unit) - numbers.stream().mapToLong(Long::longValue).sum();
    // Clusters that are in several bars raise the sum of the installations.
    if (unit == Unit.NODES || (oracle.active.isLinked && !hasMixedClusters(chart))) {
      blurred(field, Collections.min(numbers), rest);
    }
    if (unit == Unit.NODES && GroupChecks.looksRounded(chart, world.minGroup())) {
      return List.of();
    }
    // A reader can add the rest to the blurred bar, and gets its exact sum with "other".
    return bars.stream()
        .map(bar -> {
          var both = bar.who.or(hidden);
          var sum = bar.count.asLong() + rest;
          var truth =
              unit == Unit.NODES ? Verdict.count(nodes, both) : Verdict.installations(nodes, both);
          return truth == sum
              ? new Bar(bar.name + " or other", both, unit, LongNode.valueOf(sum))
              : bar;
        })
        .toList();
  }

  private boolean hasMixedClusters(JsonNode chart) {
    var nodes = oracle.active.lastingNodes();
    var labels = Oracle.labels(chart);
    return Stream.concat(labels.stream(), Stream.of("other"))
            .distinct()
            .mapToDouble(label ->
                Verdict.installations(nodes, Oracle.group(text(chart, "id"), label, labels)))
            .sum()
        > Verdict.installations(nodes, _ -> true);
  }

  /** A reader may know that all nodes of one bar are in a bar of another chart. */
  private void subtractCharts(List<List<Bar>> charts) {
    if (oracle.active.all(Unit.NODES).least() != oracle.active.all(Unit.NODES).most()) {
      return;
    }
    var nodes = oracle.active.lastingNodes();
    var bars = charts.stream().flatMap(List::stream).toList();
    var members = bars.stream().map(bar -> nodes.stream().filter(bar.who).toList()).toList();
    for (var inner = 0; inner < bars.size(); inner++) {
      for (var outer = 0; outer < bars.size(); outer++) {
        if (bars.get(inner).unit == bars.get(outer).unit
            && members.get(inner).stream().allMatch(bars.get(outer).who)) {
          verdict.enough(
              bars.get(outer).name + " minus " + bars.get(inner).name,
              LongNode.valueOf(bars.get(outer).count.asLong() - bars.get(inner).count.asLong()),
              Verdict.installations(members.get(outer), bars.get(inner).who.negate()));
        }
      }
    }
  }

  /** Where a hidden group is left over, the rest must not follow its size. */
  private void subtractFromTheTotal() {
    var total = oracle.total(oracle.unit);
    var states =
        oracle
            .product
            .at("/exposure/groups")
            .valueStream()
            .filter(group -> group.path("severity").isNull())
            .toList();
    var shown = states.stream().filter(group -> group.path("count").asLong(0) > 0).toList();
    for (var group : states) {
      var count = group.path("count").asLong(0);
      verdict.require(count <= total, "a part exceeds the total of " + total, group);
      if (oracle.unit == Unit.INSTALLATIONS
          && states.stream().anyMatch(each -> each.path("fewerThan").isNumber())
          && shown.contains(group)) {
        verdict.require(
            count % world.minGroup() == 0 || count == total - world.minGroup() / 2,
            "an exact count beside a hidden one",
            group);
      }
    }
    for (var feature : oracle.product.path("deprecations")) {
      var week = feature.at("/periods/0");
      verdict.require(
          total == 0 || week.path("reporting").asLong(0) <= total,
          "a part exceeds the total of " + total,
          week);
      verdict.require(
          week.path("users").asLong(0) <= week.path("reporting").asLong(0),
          "more users than report",
          week);
    }
  }

  /**
   * Each point stands for enough, and no gap among zeros names a day on which somebody was there.
   */
  private void lines(JsonNode chart, BiFunction<LocalDate, String, Predicate<Message>> line) {
    for (var at = 1; at < chart.path("columns").size(); at++) {
      var series = chart.path("columns").get(at).asString();
      var column = at;
      var hasZero =
          chart
              .path("rows")
              .valueStream()
              .anyMatch(row -> row.get(column).asLong(1) == 0 && row.get(column).isNumber());
      for (var row : chart.path("rows")) {
        var day = LocalDate.parse(row.get(0).asString());
        var what = "%s %s on %s".formatted(text(chart, "id"), series, day);
        var nodes = world.on(day);
        var who = line.apply(day, series);
        var shown = row.get(at);
        verdict.enough(what, shown, world.seeming(nodes, who));
        var isDayShown =
            oracle
                .chart("nodes")
                .path("rows")
                .valueStream()
                .anyMatch(each -> each.get(0).equals(row.get(0)) && each.get(1).isNumber());
        verdict.require(
            !hasZero || shown.isNumber() || !isDayShown || nodes.stream().noneMatch(who),
            "a gap among zeros",
            what);
        if (shown.isNumber() && !text(chart, "id").startsWith("daily:")) {
          verdict.require(shown.asLong() <= nodes.size(), "a part exceeds its whole", what);
          // Rounding hides a rest of a few nodes, but not the many nodes of one customer.
          var rest = Verdict.count(nodes, who.negate());
          var isRounded = rest < world.minGroup();
          if (rest > 0
              && !isRounded
              && world.seeming(nodes, who.negate()) < world.minGroup() - 1e-6) {
            blurred(what, shown.asLong(), nodes.size() - shown.asLong());
          }
        }
      }
    }
  }

  /** The versions of a day are rounded, or else leave a rest that is large or says nothing. */
  private void subtractVersions(JsonNode chart) {
    for (var row : chart.path("rows")) {
      var day = LocalDate.parse(row.get(0).asString());
      var numbers = row.valueStream().filter(JsonNode::isNumber).map(JsonNode::asLong).toList();
      var rest = GroupChecks.line("version", chart, day, "other");
      var areRounded = numbers.stream().allMatch(each -> each % world.minGroup() == 0);
      if (!areRounded && world.seeming(world.on(day), rest) < world.minGroup() - 1e-6) {
        blurred(
            "the versions on " + day,
            Collections.min(numbers),
            world.on(day).size() - numbers.stream().mapToLong(Long::longValue).sum());
      }
    }
  }
}
