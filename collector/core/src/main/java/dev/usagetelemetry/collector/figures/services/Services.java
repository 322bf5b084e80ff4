package dev.usagetelemetry.collector.figures.services;

import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The services of the last week, and what each of them runs now.
 *
 * @param count how many labels have reported
 * @param exposed those that a known advisory affects
 * @param unsupported those with a product, a component or a Java whose support has ended
 * @param unlabeled nodes without a label, which are no service
 * @param list the worst first
 * @param unlisted how many rows are past a limit
 */
public record Services(
    Figure count,
    Answer exposed,
    Answer unsupported,
    Figure unlabeled,
    List<Service> list,
    Figure unlisted) {
  /** Services by their answer. {@code yes} is null in place of zero if some are unknown. */
  public record Answer(@Nullable Figure yes, Figure no, Figure unknown) {}

  /**
   * A service, or all nodes without a label.
   *
   * @param name null for the latter
   * @param stacks the worst first; several during a rollout
   */
  public record Service(@Nullable String name, Risk risk, List<Stack> stacks) {}

  /**
   * What some nodes of a service run, and when one of them last reported.
   *
   * @param advisoryIds the most severe first
   */
  public record Stack(
      Part product,
      List<Part> components,
      Part java,
      Risk risk,
      List<String> advisoryIds,
      LocalDate lastDay) {}

  /**
   * A product, a component or Java.
   *
   * @param version null if it is unknown
   */
  public record Part(String id, String name, @Nullable String version, Support support) {}

  /**
   * What is known against some parts.
   *
   * @param advisories how many affect any of them; null in place of zero if that is not certain
   * @param worst the id of the most severe one
   * @param support ended if that of any part has
   */
  public record Risk(
      @Nullable Figure advisories,
      @Nullable Severity severity,
      @Nullable String worst,
      Support support) {}
}
