package dev.usagetelemetry.collector.figures.exposure;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.figures.chart.Headline;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Optional;
import java.util.stream.Stream;

/** Counts the nodes of a product that lack support for it or for one of their components. */
public final class ComponentSupport {

  /** The id of its headline. */
  public static final String HEADLINE = "versions.unsupported_with_components";

  private ComponentSupport() {}

  /** Empty if the components change nothing, so that the product's own versions tell it all. */
  public static Optional<Shares> of(Stacks stacks, Catalog catalog, Threshold threshold) {
    var nodes = new EnumMap<Support, Long>(Support.class);
    var differs = false;
    for (var stack : stacks.all()) {
      var parts = new HashMap<String, Support>();
      stack
          .versions()
          .forEach(
              (id, version) -> parts.put(id, catalog.release(id, version).supportOn(stacks.day())));
      var own = requireNonNull(parts.get(stacks.product()));
      var whole = parts.values().stream().reduce(own, Support::around);
      nodes.merge(whole, stack.all().nodes(), Long::sum);
      differs |= whole != own;
    }
    var counts =
        Stream.of(Support.ENDED, Support.SUPPORTED, Support.UNKNOWN)
            .map(each -> nodes.getOrDefault(each, 0L))
            .toList();
    return differs ? Optional.of(Shares.of(threshold.partition(counts))) : Optional.empty();
  }

  public static Headline headline(Shares ended) {
    return Headline.of(HEADLINE, ended.yes(), "run a version or a component without support");
  }
}
