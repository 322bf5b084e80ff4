package dev.usagetelemetry.collector.figures.exposure;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.advisory.Verdict;
import dev.usagetelemetry.collector.suppression.Figure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The active installations of which any node runs a version or a component with a known
 * vulnerability. The counts are rounded, and include short-lived ones.
 *
 * @param among what is counted: "installations", or "nodes" if messages do not tell which belong
 *     together
 * @param groups all that are affected, the same by their most severe advisory, and the others
 * @param advisories the most severe of those that affect enough to be shown
 * @param checked the names of the parts that were held against advisories, for the page
 * @param unchecked those for which that was not possible in some nodes. Both leave out a part that
 *     too few installations have
 */
public record Exposure(
    String among,
    List<Group> groups,
    List<OfAdvisory> advisories,
    @JsonIgnore List<String> checked,
    @JsonIgnore List<String> unchecked) {

  /** The id of its headline. */
  public static final String HEADLINE = "versions.affected";

  /** Of the advisories. */
  public static final int MOST_LISTED = 200;

  /**
   * Those in one state. Count and percentage are null if they are too few, and in place of no
   * affected ones if any part was not checked.
   *
   * @param severity of their most severe advisory; null for all in this state
   * @param percentAtMost if {@code percent} is the lower end of a range
   * @param fewerThan in place of a hidden count
   * @param shortLived those of them that were up for less than a day and seen on no other; null if
   *     they or the whole group are too few
   */
  public record Group(
      Verdict state,
      @Nullable Severity severity,
      @Nullable Figure count,
      @Nullable Figure percent,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure percentAtMost,
      @Nullable Figure fewerThan,
      @Nullable Figure shortLived) {}

  /**
   * Those that one advisory affects.
   *
   * @param fixed the versions that fix it, with commas; empty if none is known
   * @param summary any text
   * @param affects the name of the product or of the component. Semicolons separate several, here
   *     and in {@code fixed}
   * @param aliases its other ids, for the page
   * @param artifacts the packages that it is filed under, for the page
   */
  public record OfAdvisory(
      String id,
      Severity severity,
      Figure count,
      Figure percent,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure percentAtMost,
      String fixed,
      String summary,
      String affects,
      @JsonIgnore List<String> aliases,
      @JsonIgnore List<String> artifacts) {}
}
