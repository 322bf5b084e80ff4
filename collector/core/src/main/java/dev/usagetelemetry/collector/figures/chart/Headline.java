package dev.usagetelemetry.collector.figures.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Proportion;
import org.jspecify.annotations.Nullable;

/**
 * A number that stands for itself.
 *
 * @param id within its product
 * @param number the lower end, if it is a range; null if it is hidden
 * @param atMost the upper end of a range
 * @param fewerThan in place of a hidden number: a count of installations, not a percentage
 * @param unit what follows the number, such as "%"
 * @param words what it is the number of
 */
public record Headline(
    String id,
    @Nullable Figure number,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure atMost,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure fewerThan,
    String unit,
    String words) {

  public Headline(String id, Figure number, String unit, String words) {
    this(id, number, null, null, unit, words);
  }

  /** A percentage, a range of them, or "fewer than 20". */
  public static Headline of(
      String id, Proportion share, ActiveInstallations.Among among, String predicate) {
    var unit = share.percent() == null ? "installations " : "of the nodes ";
    var words = among == ActiveInstallations.Among.NODES ? unit + predicate : predicate;
    return new Headline(
        id,
        share.percent(),
        share.percentAtMost(),
        share.fewerThan(),
        share.percent() == null ? "" : "%",
        words);
  }

  /** What people read right after the number, or in its place. */
  public String suffix() {
    if (number == null) {
      return "fewer than " + fewerThan;
    }
    return atMost == null ? unit : " to " + atMost + unit;
  }
}
