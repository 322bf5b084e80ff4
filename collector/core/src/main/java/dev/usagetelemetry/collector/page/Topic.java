package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.exposure.FixSpread;
import dev.usagetelemetry.collector.figures.inventory.Inventory;
import dev.usagetelemetry.collector.figures.use.UseCharts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A group of charts about one subject, which a reader expands together.
 *
 * @param name the heading; empty for the group that is always expanded
 * @param isOpen whether a group with a heading begins expanded
 */
record Topic(String name, boolean isOpen, List<ChartView> charts) {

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
  private static final String OTHER = "Other fields";
  private static final String MORE = "More";
  private static final String TIME = "Over time";

  /** The keys of a message that say the same about every product. */
  private static final Set<String> COMMON =
      Set.of("environment", "components", "uptime", "tag", "version");

  /** A product's own sections are expanded if they have at most this many charts together. */
  private static final int MAX_OPEN_CHARTS = 9;

  static String versionsOf(ProductFigures product) {
    return Inventory.UNRECOGNIZED.contains(product.id()) ? JAVA : "version";
  }

  /** Groups the charts below a product's first screen into topics, its own sections first. */
  static List<Topic> of(Section section) {
    var product = section.product();
    Map<String, List<ChartView>> topics = new LinkedHashMap<>();
    for (var name : List.of("", TIME, USE)) {
      topics.put(name, new ArrayList<>());
    }
    var own = new HashSet<String>();
    for (var chart : product.charts()) {
      // Skip the charts that are drawn elsewhere: the two on the product's first screen, and the
      // daily uses of a field that counts by name.
      if (PageCharts.tallyOverTime(chart, product).isEmpty()
          && !Set.of(TREND, versionsOf(product)).contains(chart.id())) {
        var name = name(chart, product);
        topics.computeIfAbsent(name, none -> new ArrayList<>()).add(ChartView.of(chart, section));
        if (!List.of("", TIME, MORE).contains(name) && !COMMON.contains(key(chart))) {
          own.add(name);
        }
      }
    }
    for (var last : List.of(OTHER, MORE)) {
      topics.put(last, Optional.ofNullable(topics.remove(last)).orElse(List.of()));
    }
    var areFew = own.stream().map(topics::get).mapToInt(List::size).sum() <= MAX_OPEN_CHARTS;
    return topics.entrySet().stream()
        .filter(topic -> !topic.getValue().isEmpty())
        .map(
            topic ->
                new Topic(topic.getKey(), areFew && own.contains(topic.getKey()), topic.getValue()))
        .sorted(Comparator.comparing(topic -> topic.hasHeading() && !own.contains(topic.name)))
        .toList();
  }

  boolean hasHeading() {
    return !name.isEmpty();
  }

  private static String key(Chart chart) {
    return chart.id().split("\\.", 2)[0];
  }

  private static String name(Chart chart, ProductFigures product) {
    if (chart.hasUses()) {
      return "";
    } else if (OVER_TIME.contains(chart.id()) || chart.id().startsWith(UseCharts.SUM)) {
      return TIME;
    } else if (chart.id().startsWith(UseCharts.USES)
        || product.uses().stream().anyMatch(use -> use.field().equals(chart.id()))) {
      return USE;
    }
    var key = key(chart);
    if (key.equals(chart.id())) {
      return COMMON.contains(key) ? MORE : OTHER;
    }
    return product.sections().getOrDefault(key, MORE);
  }
}
