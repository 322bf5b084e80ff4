package dev.usagetelemetry.collector.figures.chart;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.usagetelemetry.collector.population.ActiveInstallations;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Proportion;
import org.jspecify.annotations.Nullable;

/**
 * A key number at the top of a product's page, such as the active installations.
 *
 * @param number the value, or the lower end of a range; null if it is hidden
 * @param atMost the upper end of a range
 * @param fewerThan if the number is hidden, the count of installations that the group stays below
 * @param unit the text after the number, such as "%"
 * @param words what the number counts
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

  /** Returns a headline for a share, which reads like "12%", "12 to 38%" or "fewer than 20". */
  public static Headline of(
      String id, Proportion share, ActiveInstallations.CountingUnit among, String predicate) {
    var unit = share.percent() == null ? "installations " : "of the nodes ";
    var words = among == ActiveInstallations.CountingUnit.NODES ? unit + predicate : predicate;
    return new Headline(
        id,
        share.percent(),
        share.percentAtMost(),
        share.fewerThan(),
        share.percent() == null ? "" : "%",
        words);
  }

  /**
   * Returns the text that follows the number, such as " to 38%", or that replaces a hidden number.
   */
  public String suffix() {
    if (number == null) {
      return "fewer than " + fewerThan;
    }
    return atMost == null ? unit : " to " + atMost + unit;
  }
}
