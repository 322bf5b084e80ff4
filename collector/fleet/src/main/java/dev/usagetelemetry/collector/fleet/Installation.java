package dev.usagetelemetry.collector.fleet;

import dev.usagetelemetry.collector.schema.Product;
import java.time.LocalDate;
import java.util.List;

/**
 * A synthetic cluster, or a server alone. Days are counted from 1970.
 *
 * @param seed of everything that is by chance
 * @param size how many nodes it has
 * @param first its first day
 * @param planned its last day, unless a bad release ends it earlier
 * @param releases newest first
 */
record Installation(
    Product product,
    long seed,
    int size,
    long first,
    long planned,
    List<SyntheticRelease> releases) {

  /** What the seed decides. */
  private static final int HABIT = 1;

  private static final int LEAVES = 2;
  private static final int IDS = 3;
  private static final int RELEASES = 100;

  /** Nodes of a cluster are updated one after another, within this many days. */
  private static final int ROLLING_DAYS = 3;

  private static final double LEAVE_AFTER_BAD_RELEASE = 0.3;
  private static final double WITHOUT_IDS = 0.02;

  /** Days until an installation has a release, on average: keen, usual, careful and idle ones. */
  private static final List<Integer> HABITS = List.of(5, 25, 25, 60, 60, 150, 700);

  /** A test: it runs for some hours of one day. */
  boolean isTest() {
    return first == planned;
  }

  /** Whether its operator has switched off ids. */
  boolean hasIds() {
    return Chance.of(seed, IDS) >= WITHOUT_IDS;
  }

  /** Its last day. */
  long last() {
    var taken = taken(SyntheticRelease.BAD, 0);
    var ran = taken <= planned && release(taken, 0) == SyntheticRelease.BAD;
    return ran && Chance.of(seed, LEAVES) < LEAVE_AFTER_BAD_RELEASE
        ? Math.min(planned, taken + ROLLING_DAYS)
        : planned;
  }

  /**
   * The number of the release that a node runs on a day.
   *
   * @param node its number in the installation
   */
  int release(long day, int node) {
    for (var release = 0; release < releases.size() - 1; release++) {
      if (taken(release, node) <= day) {
        return release;
      }
    }
    return releases.size() - 1;
  }

  /** The day on which a node begins to run a release: its first one, if it began with it. */
  long taken(int release, int node) {
    var date = releases.get(release).date().toEpochDay();
    if (date <= first || release == releases.size() - 1) {
      return first;
    }
    var habit = HABITS.get(Chance.below(HABITS.size(), seed, HABIT));
    return date
        + (long) Chance.wait(habit, seed, RELEASES + release)
        + (long) ROLLING_DAYS * node / size;
  }

  /** Whether it exists on a day. */
  boolean exists(LocalDate day) {
    return first <= day.toEpochDay() && day.toEpochDay() <= last();
  }
}
