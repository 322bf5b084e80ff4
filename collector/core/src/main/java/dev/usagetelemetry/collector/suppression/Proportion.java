package dev.usagetelemetry.collector.suppression;

import org.jspecify.annotations.Nullable;

/**
 * How many of some nodes or installations have a property. It is 0 only for nobody, and 100% only
 * for everybody.
 *
 * @param count null if they are too few, and then so is {@code percent}
 * @param fewerThan in place of such a count
 */
public record Proportion(
    @Nullable Figure count, @Nullable Figure percent, @Nullable Figure fewerThan) {

  public boolean isNobody() {
    return count != null && count.isZero();
  }
}
