package dev.usagetelemetry.collector.figures.losses;

/**
 * Why some figures may be off. It has no count, since that may be of a small group.
 *
 * @param product its id; empty for all products
 * @param field the field or the tally that it is about; empty for all figures of the product
 */
public record Note(String product, String field, Cause cause, String words) {
  /** For programs. */
  public enum Cause {
    DAMAGED_DAYS,
    /** Messages are stored under a day after today, and count for nothing. */
    FUTURE_DAYS,
    /** The advisories or the ends of support have not been downloaded for too long. */
    STALE_DOWNLOAD,
    REFUSED_MESSAGES,
    DROPPED_VALUES,
    /** It is not known whether some nodes can report a token. */
    UNKNOWN_RELEASE,
    /** A node may withhold a token, since its operator has agreed only to an earlier list. */
    EARLIER_OPT_IN,
    /** It is not known what the numbers of some nodes mean. */
    UNKNOWN_UNIT,
    /** Some nodes cannot report the field, or one of its tokens. */
    RELEASES_DIFFER
  }

  /**
   * Whether it is about a field, a token or a chart, whose id may have a prefix such as {@code
   * daily:}.
   */
  public boolean isAbout(String id) {
    var name = id.substring(id.indexOf(':') + 1);
    return !field.isEmpty() && (name.equals(field) || name.startsWith(field + "."));
  }
}
