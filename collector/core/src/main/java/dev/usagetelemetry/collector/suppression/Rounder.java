package dev.usagetelemetry.collector.suppression;

/** Rounds a part of a total that a reader knows, so that it tells of no small group. */
record Rounder(int minGroup) {

  boolean isSmall(long count) {
    return count > 0 && count < minGroup;
  }

  long nearestMultiple(long count) {
    return minGroup <= 1 ? count : Math.round((double) count / minGroup) * minGroup;
  }

  /**
   * Nobody and everybody are exact. Any small group stands as half of the smallest one that is
   * shown, also if it is the rest. So the result is off by that half at most.
   */
  long part(long count, long total) {
    if (count >= total) {
      return total;
    } else if (isSmall(count)) {
      return minGroup / 2;
    }
    return isSmall(total - count) && count > 0
        ? Math.max(minGroup, total - minGroup / 2)
        : nearestMultiple(count);
  }

  Proportion hidden() {
    return new Proportion(null, null, new Figure(minGroup));
  }

  /** Only an exact count gives a decimal. */
  Proportion of(long rounded, long total) {
    var count = new Figure(rounded);
    var all = new Figure(total);
    return new Proportion(
        count, minGroup <= 1 ? count.percentOf(all) : count.wholePercentOf(all), null);
  }
}
