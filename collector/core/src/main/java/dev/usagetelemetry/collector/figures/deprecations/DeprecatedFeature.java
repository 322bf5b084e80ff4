package dev.usagetelemetry.collector.figures.deprecations;

import dev.usagetelemetry.collector.suppression.Figure;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who still uses something deprecated. The counts are rounded.
 *
 * @param feature its name in the server's log, such as {@code configuration.zooKeeper}
 * @param title the same for people
 * @param token the one token of a field or a tally that is meant; otherwise empty
 * @param removal the version that removes it; empty if that is not decided
 * @param instead what to use instead; may be empty
 * @param among what is counted: "installations", or "nodes" if messages do not tell which belong
 *     together
 * @param weeks the last seven days first, then up to seven weeks before them
 */
public record DeprecatedFeature(
    String feature,
    String title,
    String token,
    String removal,
    String instead,
    String among,
    List<Week> weeks) {

  /** The last seven days, or all if there are fewer. */
  public Week lately() {
    return weeks.get(0);
  }

  /**
   * The users in some days.
   *
   * @param until the last of them
   * @param reporting those whose messages have the field; null if they are too few, and then so are
   *     the next three
   * @param users null if they are too few, and so is {@code percent}
   * @param fewerThan in place of {@code users}
   * @param notReporting those whose messages lack the field; null if there are some, but too few
   */
  public record Week(
      LocalDate since,
      LocalDate until,
      @Nullable Figure reporting,
      @Nullable Figure users,
      @Nullable Figure fewerThan,
      @Nullable Figure percent,
      @Nullable Figure notReporting) {}
}
