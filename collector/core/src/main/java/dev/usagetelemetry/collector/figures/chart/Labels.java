package dev.usagetelemetry.collector.figures.chart;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The labels of a Prometheus sample, in the order in which they are written. */
public record Labels(List<Map.Entry<String, String>> pairs) {

  public static Labels of(String name, String value) {
    return new Labels(List.of(Map.entry(name, value)));
  }

  /**
   * Returns these labels with one more. A null value becomes an empty string, which Prometheus
   * treats as an absent label.
   */
  public Labels and(String name, @Nullable String value) {
    var more = Stream.of(Map.entry(name, requireNonNullElse(value, "")));
    return new Labels(Stream.concat(pairs.stream(), more).toList());
  }
}
