package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.exposure.FixSpread;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import dev.usagetelemetry.collector.figures.use.UseCharts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A group of charts about one subject, which a reader expands together.
 *
 * @param name the heading; empty for the group that is always expanded
 */
record Topic(String name, List<ChartView> charts) {

  static final String TREND = "installations";

  private static final Set<String> OVER_TIME =
      Set.of(
          "nodes",
          "installations.weeks",
          "installations.months",
          "versions",
          "versions.spread",
          FixSpread.CHART);

  private static final String JAVA = "environment.javaVersion";
  private static final String USE = "How often features are used";
  private static final String MORE = "More";

  static String versionsOf(ProductFigures product) {
    return Inventory.UNRECOGNIZED.contains(product.id()) ? JAVA : "version";
  }

  /** Groups the charts below a product's first screen into topics. */
  static List<Topic> of(Section section) {
    var product = section.product();
    Map<String, List<ChartView>> topics = new LinkedHashMap<>();
    for (var name : List.of("", "Over time", USE)) {
      topics.put(name, new ArrayList<>());
    }
    for (var chart : product.charts()) {
      // Skip the charts that are drawn elsewhere: the two on the product's first screen, and the
      // daily uses of a field that counts by name.
      if (PageCharts.tallyOverTime(chart, product).isEmpty()
          && !Set.of(TREND, versionsOf(product)).contains(chart.id())) {
        topics
            .computeIfAbsent(name(chart, product), none -> new ArrayList<>())
            .add(ChartView.of(chart, section));
      }
    }
    topics.put(MORE, Optional.ofNullable(topics.remove(MORE)).orElse(List.of()));
    return topics.entrySet().stream()
        .filter(topic -> !topic.getValue().isEmpty())
        .map(topic -> new Topic(topic.getKey(), topic.getValue()))
        .toList();
  }

  /**
   * Returns whether the charts are always visible. Other topics are collapsed under their headings.
   */
  boolean isOpen() {
    return name.isEmpty();
  }

  private static String name(Chart chart, ProductFigures product) {
    if (chart.hasUses()) {
      return "";
    } else if (OVER_TIME.contains(chart.id()) || chart.id().startsWith(UseCharts.SUM)) {
      return "Over time";
    } else if (chart.id().startsWith(UseCharts.USES)
        || product.uses().stream().anyMatch(use -> use.field().equals(chart.id()))) {
      return USE;
    }
    var section = chart.id().split("\\.", 2);
    return section.length == 1 ? MORE : product.sections().getOrDefault(section[0], MORE);
  }
}
