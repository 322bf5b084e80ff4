package dev.usagetelemetry.collector.fleet;

import dev.usagetelemetry.collector.schema.Product;
import java.time.LocalDate;
import java.util.List;

/**
 * A synthetic cluster or single server. All days are epoch days.
 *
 * @param size the number of nodes
 * @param planned the last day, unless a faulty release makes it leave earlier
 * @param releases the product's releases, newest first
 */
record Installation(
    Product product,
    long seed,
    int size,
    long first,
    long planned,
    List<SyntheticRelease> releases) {

  /** A key for {@link SeededRandom}, to draw the mean upgrade delay. It only has to be distinct. */
  private static final int HABIT = 1;

  private static final int LEAVES = 2;
  private static final int IDS = 3;
  private static final int RELEASES = 100;

  /** How long it takes to upgrade a cluster's nodes one after another. */
  private static final int ROLLING_DAYS = 3;

  private static final double LEAVE_AFTER_BAD_RELEASE = 0.3;
  private static final double WITHOUT_IDS = 0.02;

  /**
   * The possible mean delays, in days, from a release to an upgrade. Each installation draws one.
   */
  private static final List<Integer> MEAN_UPGRADE_DELAYS = List.of(5, 25, 25, 60, 60, 150, 700);

  /** Returns whether this installation runs for only some hours of one day, as in a test run. */
  boolean isShortLived() {
    return first == planned;
  }

  /**
   * Returns whether this installation sends pseudonymous node ids, which a few operators switch
   * off.
   */
  boolean hasIds() {
    return SeededRandom.of(seed, IDS) >= WITHOUT_IDS;
  }

  /**
   * Returns the installation's last epoch day, which may be earlier than planned if it has run the
   * simulated faulty release.
   */
  long last() {
    var taken = taken(SyntheticRelease.BAD, 0);
    var ran = taken <= planned && release(taken, 0) == SyntheticRelease.BAD;
    return ran && SeededRandom.of(seed, LEAVES) < LEAVE_AFTER_BAD_RELEASE
        ? Math.min(planned, taken + ROLLING_DAYS)
        : planned;
  }

  /** Returns the index in {@code releases} of the release that a node runs on an epoch day. */
  int release(long day, int node) {
    for (var release = 0; release < releases.size() - 1; release++) {
      if (taken(release, node) <= day) {
        return release;
      }
    }
    return releases.size() - 1;
  }

  /**
   * Returns the epoch day on which a node is due to upgrade to the release with this index. That is
   * the installation's first day for the oldest release, and for any release that existed by then.
   */
  long taken(int release, int node) {
    var date = releases.get(release).date().toEpochDay();
    if (date <= first || release == releases.size() - 1) {
      return first;
    }
    var habit =
        MEAN_UPGRADE_DELAYS.get(SeededRandom.below(MEAN_UPGRADE_DELAYS.size(), seed, HABIT));
    return date
        + (long) SeededRandom.wait(habit, seed, RELEASES + release)
        + (long) ROLLING_DAYS * node / size;
  }

  boolean exists(LocalDate day) {
    return first <= day.toEpochDay() && day.toEpochDay() <= last();
  }
}
