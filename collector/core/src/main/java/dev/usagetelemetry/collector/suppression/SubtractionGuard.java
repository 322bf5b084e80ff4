package dev.usagetelemetry.collector.suppression;

import dev.usagetelemetry.collector.suppression.Overlaps.Measure;
import java.util.BitSet;
import java.util.List;

/**
 * Keeps two charts from revealing a small group together. If all nodes of one group are in a group
 * of another chart, a reader who knows that can subtract: brokers without a controller are brokers.
 * If two groups have no node in common, a reader can subtract both from all nodes. If only a few
 * would be left, the second chart shows nothing.
 */
public final class SubtractionGuard {

  /** Parts of installations do not add up exactly. */
  private static final double NONE = 1e-3;

  private final List<Division> divisions;
  private final Overlaps overlaps;
  private final int minGroup;
  private final Measure measure;
  private final double all;

  /**
   * A guard.
   *
   * @param overlaps of these divisions
   */
  public SubtractionGuard(
      List<Division> divisions, Overlaps overlaps, Threshold threshold, Measure measure) {
    this.divisions = divisions;
    this.overlaps = overlaps;
    this.minGroup = threshold.minGroup();
    this.measure = measure;
    this.all = overlaps.all(measure);
  }

  /**
   * The places of the divisions to withdraw.
   *
   * @param withdrawn those that show nothing anyway
   */
  public BitSet withdrawn(BitSet withdrawn) {
    var more = new BitSet();
    more.or(withdrawn);
    if (minGroup <= 1) {
      return more;
    }
    for (var second = 0; second < divisions.size(); second++) {
      for (var first = 0; first < second && !more.get(second); first++) {
        if (!more.get(first) && revealTogether(first, second)) {
          more.set(second);
        }
      }
    }
    return more;
  }

  private boolean revealTogether(int first, int second) {
    for (var a = 0; a < divisions.get(first).groups().size(); a++) {
      for (var b = 0; b < divisions.get(second).groups().size(); b++) {
        if (revealsSmallGroup(first, a, second, b)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Compares the nodes that are in both with the numbers that a reader sees. */
  private boolean revealsSmallGroup(int first, int a, int second, int b) {
    if (hasNoCondition(first, a) || hasNoCondition(second, b)) {
      return false;
    }
    var both = overlaps.both(measure, first, a, second, b);
    var ofA = overlaps.in(measure, first, a);
    var ofB = overlaps.in(measure, second, b);
    return (ofA - both < NONE && isSmall(ofB - both))
        || (ofB - both < NONE && isSmall(ofA - both))
        || (both < NONE && isSmall(all - ofA - ofB));
  }

  private boolean hasNoCondition(int division, int group) {
    return divisions.get(division).groups().get(group).condition().isEmpty();
  }

  private boolean isSmall(double rest) {
    return rest >= NONE && rest < minGroup;
  }
}
