package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.text;

import dev.usagetelemetry.collector.oracle.Active.Unit;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;

/** Judges the figures that depend on what the servers have inside. */
final class ComponentChecks {

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;
  private final Active active;

  ComponentChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
    this.active = oracle.active;
  }

  void chart(JsonNode chart) {
    verdict.require(chart.path("installations").isEmpty(), "installations of components", chart);
    for (var row : chart.path("rows")) {
      var what = "the component " + row;
      var with = having(each -> each.id.equals(row.get(0).asString()));
      var all = oracle.allNodes;
      var rest = active.bar(Unit.INSTALLATIONS, with.negate()).most();
      var nodes = row.get(1).asLong();
      var reader = new CuriousReader(oracle);
      var without = active.group(Unit.INSTALLATIONS, with.negate(), with);
      // If messages leave open whether those without it are too few, either kind of bar is right.
      var isBlurred =
          GroupChecks.isApproximate(chart)
              && without.least() < world.minGroup()
              && (without.truth() < world.minGroup() || reader.looksBlurred(nodes, all - nodes));
      if (GroupChecks.isApproximate(chart)) {
        verdict.share(
            what,
            row.get(2),
            row.path(3),
            active.bar(Unit.NODES, with),
            Range.exactly((double) all));
      } else {
        verdict.within(what, row.get(1), active.bar(Unit.NODES, with));
        verdict.percent(what, row.get(2), row.get(1).asDouble(), (double) all);
      }
      if (isBlurred) {
        reader.blurred(what, nodes, all - nodes);
      } else {
        verdict.enough("all but " + what, LongNode.valueOf(all - nodes), rest);
      }
      verdict.enough(what, row.get(1), active.bar(Unit.INSTALLATIONS, with).most());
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
    oracle.share(
        "without support, with components",
        headline.path("number"),
        headline,
        "atMost",
        unit -> active.risk(unit, this::lacksSupport));
  }

  /** A row of the inventory's components. */
  void item(JsonNode item) {
    Predicate<Component> which =
        each -> each.id.equals(text(item, "product")) && each.version.equals(text(item, "version"));

    verdict.within(
        "the inventory's " + item,
        item.path("nodes"),
        active.bar(
            Unit.NODES,
            having(which).and(Message.inGroup("environment.javaVersion", text(item, "java")))));
    verdict.require(
        text(item, "support").equals("ended")
            == Stream.of(Component.values()).filter(which).allMatch(each -> each.hasEnded),
        "the support of",
        item);
  }

  /** An advisory names only the parts in which it affects enough installations. */
  void affects(JsonNode advisory) {
    var id = text(advisory, "id");
    for (var name : text(advisory, "affects").toLowerCase(Locale.ROOT).split("; ", -1)) {
      Predicate<Message> who =
          name.equals("world")
              ? node -> Releases.AFFECTED.get(id).contains(node.version())
              : having(each -> name.endsWith(each.id) && each.advisory.equals(id));
      verdict.enough(
          "the name " + name, advisory.path("count"), active.risk(Unit.INSTALLATIONS, who).most());
    }
  }
}
