package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.count;
import static dev.usagetelemetry.collector.oracle.Verdict.text;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Judges the figures that depend on what the servers have inside. */
final class ComponentChecks {

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;
  private final List<Message> nodes;

  ComponentChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
    this.nodes = world.running();
  }

  void chart(JsonNode chart) {
    verdict.require(chart.path("installations").isEmpty(), "installations of components", chart);
    for (var row : chart.path("rows")) {
      var with = count(oracle.charted, having(each -> each.id.equals(row.get(0).asString())));
      verdict.exact("the component " + row, row.get(1), with);
      verdict.percent("the component " + row, row.get(2), with, oracle.charted.size(), 0);
    }
  }

  private static Predicate<Message> having(Predicate<Component> which) {
    return node -> node.components().stream().anyMatch(which);
  }

  private boolean hasEnded(Message node) {
    return !world.releases().supportEnds(node.version()).isAfter(world.last());
  }

  boolean lacksSupport(Message node) {
    return hasEnded(node) || node.hasEndedComponent();
  }

  boolean lacksSupportOnlyInside(Message node) {
    return !hasEnded(node) && node.hasEndedComponent();
  }

  void unsupported(JsonNode headline) {
    var what = "without support, with components";
    var ended = count(nodes, this::lacksSupport);
    verdict.percent(
        what, headline.path("number"), ended, nodes.size(), 2 * verdict.halfStep() + 0.5);
    verdict.fewerThan(what, headline.path("number"), headline.path("fewerThan"), ended, 0);
  }

  /** A row of the inventory's components. */
  void item(JsonNode item) {
    Predicate<Component> which =
        each -> each.id.equals(text(item, "product")) && each.version.equals(text(item, "version"));
    verdict.require(world.isOwnFleet(), "a component's version on a page for others", item);
    verdict.exact(
        "the inventory's " + item,
        item.path("nodes"),
        count(
            nodes,
            having(which).and(Message.inGroup("environment.javaVersion", text(item, "java")))));
    verdict.require(
        text(item, "support").equals("ended")
            == Stream.of(Component.values()).filter(which).allMatch(each -> each.hasEnded),
        "the support of",
        item);
  }

  /** An advisory names only the parts in which it affects enough nodes. */
  void affects(JsonNode advisory) {
    var id = text(advisory, "id");
    for (var name : text(advisory, "affects").toLowerCase(Locale.ROOT).split("; ", -1)) {
      Predicate<Message> who =
          name.equals("world")
              ? node -> Releases.AFFECTED.get(id).contains(node.version())
              : having(each -> name.endsWith(each.id) && each.advisory.equals(id));
      verdict.require(count(nodes, who) >= world.minGroup(), "too few have " + name, advisory);
    }
  }

  /** A number at the top that is rounded. A hidden group is among the unknown ones, rounded up. */
  void answer(JsonNode answer, Predicate<Message> yes, Predicate<Message> no) {
    var others = count(nodes, yes.or(no).negate());
    var unknown = others == 0 ? 0.0 : Math.max(others, world.minGroup());
    for (var group : Map.of("yes", yes, "no", no).entrySet()) {
      var shown = answer.path(group.getKey());
      var truth = count(nodes, group.getValue());
      verdict.rounded(group.getKey() + " in " + answer, shown, truth, 0);
      verdict.require(
          truth < world.minGroup()
              ? !shown.isNumber() || (truth == 0 && others == 0)
              : shown.isNumber(),
          "what is hidden in",
          answer);
      unknown += truth > 0 && truth < world.minGroup() ? world.minGroup() : 0;
    }
    verdict.rounded("unknown in " + answer, answer.path("unknown"), unknown, 0);
    var some = count(nodes, yes);
    verdict.require(
        answer.path("fewerThan").asInt(0)
            == (some > 0 && some < world.minGroup() ? world.minGroup() : 0),
        "too few in",
        answer);
  }
}
