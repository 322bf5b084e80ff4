package dev.usagetelemetry.collector.figures.exposure;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.suppression.Figure;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Who ran a version with a known vulnerability on the last day. The counts are rounded, and include
 * short-lived nodes.
 *
 * @param among what is counted: "installations", or "nodes" if messages do not tell which belong
 *     together
 * @param groups all that are affected, the same by their most severe advisory, and the others
 * @param advisories the most severe of those that affect enough to be shown
 */
public record Exposure(String among, List<Group> groups, List<OfAdvisory> advisories) {

  /** The id of its headline. */
  public static final String HEADLINE = "versions.affected";

  /** Whether a version has a known vulnerability. */
  public enum State {
    AFFECTED,
    UNAFFECTED,
    /** The version is missing or cannot be placed, or an advisory is unclear. */
    UNKNOWN;

    /** For programs and people alike. */
    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Those in one state. Count and percentage are null if they are too few.
   *
   * @param severity of their most severe advisory; null for all in this state
   * @param fewerThan in place of a hidden count
   * @param shortLived those of them that were up for less than a day and seen on no other; null if
   *     they or the whole group are too few
   */
  public record Group(
      State state,
      @Nullable Severity severity,
      @Nullable Figure count,
      @Nullable Figure percent,
      @Nullable Figure fewerThan,
      @Nullable Figure shortLived) {}

  /**
   * Those that one advisory affects.
   *
   * @param fixed the versions that fix it, with commas; empty if none is known
   * @param summary any text
   */
  public record OfAdvisory(
      String id, Severity severity, Figure count, Figure percent, String fixed, String summary) {}
}
