package dev.usagetelemetry.collector.suppression;

import org.jspecify.annotations.Nullable;

/**
 * The rules for a single number of nodes or installations.
 *
 * @param least how many a group needs to be shown
 */
public record Threshold(int least) {

  /** The number, or null if it is too small to be shown. */
  public @Nullable Long shown(long number) {
    return number < least ? null : number;
  }

  /** Whether a reader may compute this difference of two numbers. */
  public boolean allowsDifference(long difference) {
    return difference <= 0 || difference >= least;
  }

  /**
   * The upper end of a range, raised until its distance from the lower one shows no small group.
   */
  public long upperEnd(long from, long to) {
    return allowsDifference(to - from) ? to : from + least;
  }

  /**
   * Rounds a number that belongs to no chart, so that nobody can find a small group by comparing it
   * with one.
   */
  public long rounded(long nodes) {
    return least <= 1 ? nodes : Math.round((double) nodes / least) * least;
  }

  /** The highest multiple of the smallest group that may be shown; null if there is none. */
  public @Nullable Long roundedDown(long nodes) {
    var step = Math.max(1, least);
    return nodes < step ? null : Long.valueOf(nodes / step * step);
  }

  /**
   * A part of all, for a chart that no guard compares with the others: rounded, and null if it is
   * small. Nobody and everybody are exact, since they set no group apart.
   */
  public @Nullable Long part(long part, long all) {
    if (all < Math.max(1, least) || (part > 0 && part < least)) {
      return null;
    }
    return part >= all ? all : Math.min(all, rounded(part));
  }
}
