package dev.usagetelemetry.collector.page;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.usagetelemetry.collector.figures.chart.Topic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * The charts of one topic, which a reader expands together.
 *
 * @param name the heading; empty for the group that is always expanded
 * @param isOpen whether a group with a heading begins expanded
 */
record TopicView(String name, boolean isOpen, List<ChartView> charts) {

  /** A product's own topics are expanded if they have at most this many charts together. */
  private static final int MAX_OPEN_CHARTS = 9;

  /** Groups charts by their topics, in the order of the page. */
  static List<TopicView> of(List<ChartView> charts) {
    var areFew =
        charts.stream().filter(view -> view.chart().topic().isOwn()).count() <= MAX_OPEN_CHARTS;
    var topics =
        charts.stream()
            .filter(view -> !view.chart().topic().equals(Topic.APART))
            .sorted(Comparator.comparing(view -> view.chart().topic().kind()))
            .collect(groupingBy(view -> view.chart().topic(), LinkedHashMap::new, toList()));
    var views = new ArrayList<TopicView>();
    topics.forEach(
        (topic, some) -> views.add(new TopicView(topic.heading(), areFew && topic.isOwn(), some)));
    return views;
  }

  boolean hasHeading() {
    return !name.isEmpty();
  }
}
