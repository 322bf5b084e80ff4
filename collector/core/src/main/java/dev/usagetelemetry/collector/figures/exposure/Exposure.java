package dev.usagetelemetry.collector.figures.exposure;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.suppression.Figure;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Who ran a version with a known vulnerability on the last day. The counts are rounded.
 *
 * @param among what is counted: "installations", or "nodes" if messages do not tell which belong
 *     together
 * @param groups all that are affected, the same by their most severe advisory, and the others
 * @param advisories the most severe of those that affect enough to be shown
 */
public record Exposure(String among, List<Group> groups, List<OfAdvisory> advisories) {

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
   * Those in one state. Both figures are null if they are too few.
   *
   * @param severity of their most severe advisory; null for all in this state
   */
  public record Group(
      State state, @Nullable Severity severity, @Nullable Figure count, @Nullable Figure percent) {}

  /**
   * Those that one advisory affects.
   *
   * @param fixed the versions that fix it, with commas; empty if none is known
   * @param summary any text
   */
  public record OfAdvisory(
      String id, Severity severity, Figure count, Figure percent, String fixed, String summary) {}
}
