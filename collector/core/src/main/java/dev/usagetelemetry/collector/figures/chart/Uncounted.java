package dev.usagetelemetry.collector.figures.chart;

import dev.usagetelemetry.collector.suppression.Headcount;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.Optional;

/**
 * Short-lived installations of the week that had a risk, but are in no total: a week counts only as
 * many short-lived installations as its busiest day had.
 *
 * @param number as people read it: "3", "about 40" or "fewer than 20"
 * @param noun what follows the number
 */
public record Uncounted(String number, String noun) {

  /** Returns an empty value if the group has nobody. */
  public static Optional<Uncounted> of(Headcount group, Threshold threshold) {
    var count = threshold.rounded(group);
    var number =
        count == null ? threshold.fewerThan() : (threshold.hidesNothing() ? "" : "about ") + count;
    var noun = "other short-lived installation" + (count != null && count.isOne() ? "" : "s");
    return Optional.of(new Uncounted(number, noun)).filter(any -> group.count() > 0);
  }

  @Override
  public String toString() {
    return number + " " + noun;
  }
}
