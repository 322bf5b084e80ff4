package dev.usagetelemetry.collector.population;

/**
 * The users of one feature in some days; too exact to be shown.
 *
 * @param all who reported in these days
 * @param reporting those of them whose messages have the feature's field
 * @param users those of these with a use
 */
public record Users(Part all, Part reporting, Part users) {

  static final Users NONE = new Users(Part.NONE, Part.NONE, Part.NONE);

  /**
   * Some of them.
   *
   * @param seen how many linked installations and unlinked nodes they are
   * @param size their number in the unit of the figure; a node may be a part of an installation
   * @param installations a lower bound
   */
  public record Part(long seen, double size, double installations) {

    static final Part NONE = new Part(0, 0, 0);

    Part plus(Part other) {
      return new Part(seen + other.seen, size + other.size, installations + other.installations);
    }

    Part max(Part other) {
      return new Part(
          Math.max(seen, other.seen),
          Math.max(size, other.size),
          Math.max(installations, other.installations));
    }

    /** Scaling up must not raise the lower bound, which decides whether a number is shown. */
    Part times(double factor) {
      return new Part(seen, size * factor, installations * Math.min(1, factor));
    }

    /** Returns the size as a whole number. One worker of a cluster is not nobody. */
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
   * Scales these counts to the total of the active installations, which differs only where ids do
   * not link all days. A larger total gets no more users than were seen, unless all are users.
   */
  Users scaledTo(double total) {
    var factor = all.size == 0 || Math.abs(all.size - total) < 1e-6 ? 1 : total / all.size;
    var using = factor > 1 && users.seen < reporting.seen ? users : users.times(factor);
    return new Users(all.times(factor), reporting.times(factor), using);
  }

  /**
   * Returns the users. They are all who report only if all were seen to use the feature, or if that
   * is one.
   */
  public Part using() {
    var most = reporting.count() - (users.seen < reporting.seen ? 1 : 0);
    return new Part(users.seen, (double) Math.min(users.count(), most), users.installations);
  }

  /** Whether any message has the field. */
  public boolean isReported() {
    return reporting.seen > 0;
  }
}
