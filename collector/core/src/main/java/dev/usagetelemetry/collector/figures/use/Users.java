package dev.usagetelemetry.collector.figures.use;

import dev.usagetelemetry.collector.suppression.Completeness;
import dev.usagetelemetry.collector.suppression.Headcount;
import dev.usagetelemetry.collector.suppression.Survey;
import dev.usagetelemetry.collector.suppression.Threshold;
import org.jspecify.annotations.Nullable;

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
  record Part(long seen, double size, double installations) {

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

    Part times(double factor) {
      return new Part(seen, size * factor, installations * factor);
    }

    /** One worker of a cluster is not nobody. */
    Headcount headcount() {
      return new Headcount(
          Math.max(Long.signum(seen), Math.round(size)), installations, installations);
    }
  }

  Users plus(Users other) {
    return new Users(all.plus(other.all), reporting.plus(other.reporting), users.plus(other.users));
  }

  Users max(Users other) {
    return new Users(all.max(other.all), reporting.max(other.reporting), users.max(other.users));
  }

  /** Scaled down to a total, if restarts without an id have made them more. */
  Users within(double total) {
    var factor = all.size > total ? total / all.size : 1;
    return new Users(all.times(factor), reporting.times(factor), users.times(factor));
  }

  /**
   * The users. They are all who report only if all were seen to use the feature, or if that is one.
   */
  public Headcount using() {
    var some = users.headcount();
    var most = reporting.headcount().count() - (users.seen < reporting.seen ? 1 : 0);
    return new Headcount(
        Math.max(Long.signum(users.seen), Math.min(some.count(), most)),
        some.installations(),
        some.shares());
  }

  /** Whether any message has the field. */
  public boolean isReported() {
    return reporting.seen > 0;
  }

  /** Those whose messages lack the field. */
  public Headcount silent() {
    return all.headcount().minus(reporting.headcount());
  }

  /** Null if too few report the field. */
  @Nullable Survey survey(Threshold threshold, Completeness completeness) {
    return threshold.survey(using(), reporting.headcount().minus(using()), silent(), completeness);
  }
}
