package dev.usagetelemetry.collector.figures.deprecations;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.figures.chart.Uncounted;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Survey;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Who still uses something deprecated. The counts are rounded, and include short-lived nodes.
 *
 * @param feature its name in the server's log, such as {@code configuration.zooKeeper}
 * @param title the same for people
 * @param token the one token of a field or a tally that is meant; otherwise empty
 * @param removal the version that removes it; empty if that is not decided
 * @param instead what to use instead; may be empty
 * @param among what is counted: "installations", or "nodes" if messages do not tell which belong
 *     together
 * @param weeks the last seven days first, then up to seven weeks before them
 * @param periods the last 7, 30 and 90 days, or as many of them as are stored
 * @param lastUse null if no stored message shows a use
 * @param uncounted the only users of the last seven days, if none of them is active; for the page
 */
public record DeprecatedFeature(
    String feature,
    String title,
    String token,
    String removal,
    String instead,
    String among,
    List<Week> weeks,
    List<Window> periods,
    @Nullable LastUse lastUse,
    @JsonIgnore @Nullable Uncounted uncounted) {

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
   * @param users null if they are too few, or if none was seen but some could not tell; so is
   *     {@code percent}
   * @param fewerThan in place of too few {@code users}
   * @param percentAtMost if {@code percent} is the lower end of a range
   * @param notReporting those whose messages lack the field; null if they or the others are too few
   * @param survey the source of these numbers, for the page; null if {@code reporting} is
   */
  public record Week(
      LocalDate since,
      LocalDate until,
      @Nullable Figure reporting,
      @Nullable Figure users,
      @Nullable Figure fewerThan,
      @Nullable Figure percent,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure percentAtMost,
      @Nullable Figure notReporting,
      @JsonIgnore @Nullable Survey survey) {}

  /** How far a {@link Window} reaches back. */
  public enum Reach {
    WEEK(7),
    MONTH(30),
    QUARTER(90);

    private final int days;

    Reach(int days) {
      this.days = days;
    }

    @JsonValue
    public int days() {
      return days;
    }
  }

  /** What a number of users is. */
  public enum Bound {
    /** All who were seen to use it. */
    EXACT,
    /** The most at a time: no id tells whether the users of two days are the same. */
    LOWER;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The users up to the last day.
   *
   * @param shortLived those of them that were up for less than a day; null if they are too few
   * @param timeCounted how many percent of these days the nodes counted uses in; null for a state,
   *     which each message has
   */
  public record Window(
      Reach days,
      @JsonUnwrapped Week use,
      Bound bound,
      @Nullable Figure shortLived,
      @Nullable Figure timeCounted) {}

  /** The day of the last message with a use, or its week if few nodes had one on that day. */
  public record LastUse(LocalDate since, LocalDate until) {}
}
