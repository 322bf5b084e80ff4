package dev.usagetelemetry.collector.figures.use;

/**
 * The users of one feature; too exact to be shown. A node without an id may be a part of an
 * installation, so the last three are fractions.
 *
 * @param seen how many installations, or nodes without an id, have reported a use
 * @param asked how many of them have reported the feature at all
 * @param reporting those of {@code all} whose messages tell
 */
public record Users(long seen, long asked, double all, double reporting, double estimated) {

  static final Users NONE = new Users(0, 0, 0, 0, 0);

  Users plus(Users other) {
    return new Users(
        seen + other.seen,
        asked + other.asked,
        all + other.all,
        reporting + other.reporting,
        estimated + other.estimated);
  }

  Users max(Users other) {
    return new Users(
        Math.max(seen, other.seen),
        Math.max(asked, other.asked),
        Math.max(all, other.all),
        Math.max(reporting, other.reporting),
        Math.max(estimated, other.estimated));
  }

  Users atLeast(double users) {
    return new Users(seen, asked, all, reporting, Math.max(estimated, users));
  }

  boolean areAllOrNone() {
    return seen == 0 || seen == asked;
  }

  /** One node of a cluster is not nobody. */
  public long total() {
    return Math.max(Long.signum(seen), Math.round(reporting));
  }

  /** It is the total only if all were seen to use the feature, or if the total is 1. */
  public long count() {
    return Math.max(
        Long.signum(seen), Math.min(Math.round(estimated), seen < asked ? total() - 1 : total()));
  }
}
