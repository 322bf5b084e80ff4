package dev.usagetelemetry.collector.fleet;

import dev.usagetelemetry.collector.schema.Product;
import java.time.LocalDate;
import java.util.List;

/**
 * A synthetic cluster or single server. All days are epoch days.
 *
 * @param seed the seed for all random choices about this installation
 * @param size the number of nodes
 * @param first the first day on which it exists
 * @param planned the last day, unless a bad release makes it leave earlier
 * @param releases the product's releases, newest first
 */
record Installation(
    Product product,
    long seed,
    int size,
    long first,
    long planned,
    List<SyntheticRelease> releases) {

  /**
   * The key for the random choice of an upgrade habit. Like the keys below, it only has to be
   * distinct.
   */
  private static final int HABIT = 1;

  private static final int LEAVES = 2;
  private static final int IDS = 3;
  private static final int RELEASES = 100;

  /** The length of a rolling upgrade, in which a cluster's nodes are upgraded one after another. */
  private static final int ROLLING_DAYS = 3;

  private static final double LEAVE_AFTER_BAD_RELEASE = 0.3;
  private static final double WITHOUT_IDS = 0.02;

  /**
   * The possible mean delays, in days, from a release until an installation upgrades to it. Each
   * installation gets one at random.
   */
  private static final List<Integer> MEAN_UPGRADE_DELAYS = List.of(5, 25, 25, 60, 60, 150, 700);

  /** Returns whether this installation runs for only some hours of one day, as in a test run. */
  boolean isShortLived() {
    return first == planned;
  }

  /** Returns whether this installation sends ids. A small share of operators switch ids off. */
  boolean hasIds() {
    return SeededRandom.of(seed, IDS) >= WITHOUT_IDS;
  }

  /**
   * Returns the installation's last day. It is earlier than planned if the installation gives up
   * after upgrading to the simulated faulty release.
   */
  long last() {
    var taken = taken(SyntheticRelease.BAD, 0);
    var ran = taken <= planned && release(taken, 0) == SyntheticRelease.BAD;
    return ran && SeededRandom.of(seed, LEAVES) < LEAVE_AFTER_BAD_RELEASE
        ? Math.min(planned, taken + ROLLING_DAYS)
        : planned;
  }

  /**
   * Returns the index in {@code releases} of the release that a node runs on a day.
   *
   * @param node the node's number within the installation
   */
  int release(long day, int node) {
    for (var release = 0; release < releases.size() - 1; release++) {
      if (taken(release, node) <= day) {
        return release;
      }
    }
    return releases.size() - 1;
  }

  /**
   * Returns the day on which a node upgrades to a release, or the installation's first day if the
   * release already existed then.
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
