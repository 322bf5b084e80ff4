package dev.usagetelemetry.collector.figures.chart;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The labels of a sample, in the order in which they are written. */
public record Labels(List<Map.Entry<String, String>> pairs) {

  public static Labels of(String name, String value) {
    return new Labels(List.of(Map.entry(name, value)));
  }

  /** These and one more. To Prometheus, an empty value is none. */
  public Labels and(String name, @Nullable String value) {
    var more = Stream.of(Map.entry(name, requireNonNullElse(value, "")));
    return new Labels(Stream.concat(pairs.stream(), more).toList());
  }
}
