package dev.usagetelemetry.collector.suppression;

import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps two charts from revealing a small group together. If all nodes of one group are in a group
 * of another chart, a reader who knows that can subtract: brokers without a controller are brokers.
 * If two groups have no node in common, a reader can subtract both from all nodes. If only a few
 * installations would be left, the second chart shows nothing.
 */
public final class SubtractionGuard {

  /**
   * What a subtraction leaves.
   *
   * @param installations the difference of the two charts' counts of installations
   * @param condition that its nodes meet, as SQL
   */
  private record Rest(long nodes, long installations, String condition) {}

  private interface Test {
    boolean isSmall(Rest rest) throws SQLException;
  }

  private final List<Division> divisions;
  private final Overlaps overlaps;
  private final int minGroup;

  /**
   * A guard.
   *
   * @param overlaps of these divisions
   */
  public SubtractionGuard(List<Division> divisions, Overlaps overlaps, Threshold threshold) {
    this.divisions = divisions;
    this.overlaps = overlaps;
    this.minGroup = threshold.minGroup();
  }

  /** The places of the divisions to withdraw. */
  public BitSet withdrawn() throws SQLException {
    // The installations that only the larger group has are all in the rest, which spares most
    // queries.
    return withdrawn(
        new BitSet(),
        rest ->
            rest.nodes < minGroup
                || (rest.installations < minGroup
                    && overlaps.where(rest.condition).isSmall(minGroup)));
  }

  /** These places, and those of the divisions that may show their nodes but no installations. */
  public BitSet withoutInstallations(BitSet withdrawn) throws SQLException {
    return withdrawn(withdrawn, rest -> rest.installations > 0 && rest.installations < minGroup);
  }

  private BitSet withdrawn(BitSet known, Test test) throws SQLException {
    var more = new BitSet();
    more.or(known);
    for (var second = 0; minGroup > 1 && second < divisions.size(); second++) {
      for (var first = 0; first < second && !more.get(second); first++) {
        if (!more.get(first) && revealTogether(first, second, test)) {
          more.set(second);
        }
      }
    }
    return more;
  }

  private boolean revealTogether(int first, int second, Test test) throws SQLException {
    for (var a = 0; a < divisions.get(first).groups().size(); a++) {
      for (var b = 0; b < divisions.get(second).groups().size(); b++) {
        var rest = rest(first, a, second, b);
        if (rest != null && rest.nodes > 0 && test.isSmall(rest)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Null unless one group contains the other, or they have no node in common. */
  private @Nullable Rest rest(int first, int a, int second, int b) {
    var inA = divisions.get(first).groups().get(a).condition();
    var inB = divisions.get(second).groups().get(b).condition();
    if (inA.isEmpty() || inB.isEmpty()) {
      return null;
    }
    var both = overlaps.both(first, a, second, b);
    var onlyA = overlaps.nodes(first, a) - both;
    var onlyB = overlaps.nodes(second, b) - both;
    var ofA = overlaps.installations(first, a);
    var ofB = overlaps.installations(second, b);
    var without = "(%s) AND (%s) IS NOT TRUE";
    if (onlyA == 0 || onlyB == 0) {
      return onlyA == 0
          ? new Rest(onlyB, ofB - ofA, without.formatted(inB, inA))
          : new Rest(onlyA, ofA - ofB, without.formatted(inA, inB));
    }
    return both > 0
        ? null
        : new Rest(
            overlaps.nodes() - onlyA - onlyB,
            overlaps.installations() - ofA - ofB,
            "((%s) OR (%s)) IS NOT TRUE".formatted(inA, inB));
  }
}
