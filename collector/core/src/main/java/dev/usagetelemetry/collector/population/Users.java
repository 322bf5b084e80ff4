package dev.usagetelemetry.collector.population;

/**
 * The exact counts of one feature's users in a span of days. They must pass the threshold for small
 * groups before they are shown.
 *
 * @param all the installations that have reported in these days
 * @param reporting the installations whose messages have the feature's field
 * @param users the installations whose messages show a use
 */
public record Users(Part all, Part reporting, Part users) {

  static final Users NONE = new Users(Part.NONE, Part.NONE, Part.NONE);

  /**
   * The size of a group of installations, in three measures.
   *
   * @param seen the installations that ids identify across days, plus all other nodes
   * @param size the number in the unit of the figure, in which a node may be a fraction of an
   *     installation
   * @param installations a lower bound of the number of installations
   */
  public record Part(long seen, double size, double installations) {

    static final Part NONE = new Part(0, 0, 0);

    Part plus(Part other) {
      return new Part(seen + other.seen, size + other.size, installations + other.installations);
    }

    Part minus(Part other) {
      return new Part(
          seen - other.seen, size - other.size, Math.max(0, installations - other.installations));
    }

    Part max(Part other) {
      return new Part(
          Math.max(seen, other.seen),
          Math.max(size, other.size),
          Math.max(installations, other.installations));
    }

    /**
     * Multiplies the size by {@code factor}. The field {@code installations} is only scaled down,
     * because it decides whether a group is large enough to be shown.
     */
    Part times(double factor) {
      return new Part(seen, size * factor, installations * Math.min(1, factor));
    }

    /**
     * Returns the rounded size. It is at least 1 if any node was seen, even one that counts as no
     * installation, such as a client.
     */
    public long count() {
      return Math.max(Long.signum(seen), Math.round(size));
    }
  }

  Users plus(Users other) {
    return new Users(all.plus(other.all), reporting.plus(other.reporting), users.plus(other.users));
  }

  Users max(Users other) {
    return new Users(all.max(other.all), reporting.max(other.reporting), users.max(other.users));
  }

  /**
   * Scales the counts so that the size of {@code all} equals {@code total}. The two differ only if
   * ids do not link all days. The users are never scaled up if some installation reports that it
   * does not use the feature.
   */
  Users scaledTo(double total) {
    var factor = all.size == 0 || Math.abs(all.size - total) < 1e-6 ? 1 : total / all.size;
    var using = factor > 1 && users.seen < reporting.seen ? users : users.times(factor);
    return new Users(all.times(factor), reporting.times(factor), using);
  }

  /**
   * Returns these counts, given the installations whose latest messages lack the feature's field. A
   * user still counts as reporting it.
   */
  Users withSilent(Part silent) {
    var rest = all.minus(silent);
    var seen = rest.size < 1e-6 ? 0 : reporting.seen;
    return new Users(all, new Part(seen, rest.size, rest.installations).max(users), users);
  }

  /**
   * Returns the feature's users, with their size rounded. If any installation reports no use, the
   * size stays at least 1 below that of {@code reporting}, so that rounding never turns "some" into
   * "all".
   */
  public Part using() {
    var most = reporting.count() - (users.seen < reporting.seen ? 1 : 0);
    return new Part(users.seen, (double) Math.min(users.count(), most), users.installations);
  }

  public boolean isReported() {
    return reporting.seen > 0;
  }
}
