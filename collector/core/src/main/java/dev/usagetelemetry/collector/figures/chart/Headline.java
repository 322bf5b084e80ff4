package dev.usagetelemetry.collector.figures.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.usagetelemetry.collector.suppression.Figure;
import org.jspecify.annotations.Nullable;

/**
 * A number that stands for itself.
 *
 * @param id within its product
 * @param number the lower end, if it is a range
 * @param atMost the upper end of a range
 * @param unit what follows the number, such as "%"
 * @param words what it is the number of
 */
public record Headline(
    String id,
    Figure number,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure atMost,
    String unit,
    String words) {

  public Headline(String id, Figure number, String unit, String words) {
    this(id, number, null, unit, words);
  }

  /** What people read right after the number. */
  public String suffix() {
    return atMost == null ? unit : " to " + atMost + unit;
  }
}
