package dev.usagetelemetry.collector.suppression;

import org.jspecify.annotations.Nullable;

/**
 * How many of some nodes or installations have a property. It is 0 only for nobody, and 100% only
 * for everybody.
 *
 * @param count null if too few installations are known to be behind it, and then so is {@code
 *     percent}
 * @param percent the lower end, if it is a range
 * @param percentAtMost the upper end, if one percentage could be more than 5 points off
 * @param fewerThan in place of a hidden count: a number of installations
 * @param total of which it is a part
 */
public record Proportion(
    @Nullable Figure count,
    @Nullable Figure percent,
    @Nullable Figure percentAtMost,
    @Nullable Figure fewerThan,
    Figure total) {

  /** Returns whether anybody is known to have the property, even if the count is hidden. */
  public boolean isSomebody() {
    return !isNobody() && !isUnknown();
  }

  boolean isNobody() {
    return count != null && count.isZero();
  }

  /** Returns a share without any number. Only a {@link Survey} decides when that is needed. */
  Proportion asUnknown() {
    return new Proportion(null, null, null, null, total);
  }

  public boolean isUnknown() {
    return count == null && fewerThan == null;
  }

  /**
   * Returns whether two shares differ by clearly more than rounding can explain. Neighboring
   * multiples do not: 49 and 51 are shown as 40 and 60. The answer follows from the shown numbers
   * alone, so it reveals nothing more.
   */
  public boolean differsFrom(Proportion other, Threshold threshold) {
    if (isUnknown() || other.isUnknown() || isNobody() || other.isNobody()) {
      return !isUnknown() && !other.isUnknown() && isNobody() != other.isNobody();
    }
    var halfStep = threshold.hidesNothing() ? 0 : threshold.minGroup() / 2.0;
    var rounding =
        halfStep / total.number().longValue() + halfStep / other.total.number().longValue();
    return Math.abs(fraction(halfStep) - other.fraction(halfStep)) > 1.5 * rounding;
  }

  private double fraction(double hiddenCount) {
    return (count == null ? hiddenCount : count.number().longValue()) / total.number().longValue();
  }

  /** Without the decimal that an exact percentage has, for a sentence. */
  public Proportion inWholePercent() {
    return count != null && percent != null && percent.number() instanceof Double
        ? new Proportion(count, count.wholePercentOf(total), null, null, total)
        : this;
  }
}
