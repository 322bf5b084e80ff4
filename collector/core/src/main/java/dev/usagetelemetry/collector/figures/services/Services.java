package dev.usagetelemetry.collector.figures.services;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.advisory.Verdict;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Survey;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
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
  /**
   * Services by their answer. {@code yes} is null in place of zero if some are unknown. If messages
   * of the week are missing, {@code unknown} is null in place of zero too.
   */
  public record Answer(
      @Nullable Figure yes, Figure no, @Nullable Figure unknown, @JsonIgnore Survey survey) {

    static Answer of(Survey survey) {
      return new Answer(
          survey.yes().count(),
          requireNonNull(survey.no().count()),
          survey.unknown().count(),
          survey);
    }
  }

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
   * @param components with the libraries
   * @param unreported the parts of which their messages say nothing, for the page
   * @param undated the parts that make its support unknown, for the page
   * @param findings the most severe first, for the page and the metrics
   */
  @JsonPropertyOrder({"product", "components", "java", "risk", "advisoryIds", "lastDay"})
  public record Stack(
      Part product,
      List<Part> components,
      Part java,
      Risk risk,
      @JsonIgnore List<Part> unreported,
      @JsonIgnore List<Part> undated,
      @JsonIgnore List<Advisory> findings,
      @JsonIgnore Instant lastReport) {

    /** The most severe first. */
    @JsonProperty
    public List<String> advisoryIds() {
      return findings.stream().map(Advisory::id).toList();
    }

    @JsonProperty
    public LocalDate lastDay() {
      return LocalDate.ofInstant(lastReport, ZoneOffset.UTC);
    }
  }

  /**
   * A product, a component, a library or Java.
   *
   * @param version null if it is unknown
   * @param verdict always unknown for Java, since a message lacks its update number
   */
  public record Part(
      String id,
      String name,
      @Nullable String version,
      Support support,
      @JsonIgnore @Nullable LocalDate supportEnds,
      @JsonIgnore Verdict verdict) {}

  /**
   * What is known against some parts.
   *
   * @param advisories how many affect any of them; null in place of zero if any was not checked
   * @param worst the id of the most severe one
   * @param support ended if that of any part has, and supported only if all that need dates are
   * @param nextEnd the first day on which a part that has support now will lack it
   */
  public record Risk(
      @Nullable Figure advisories,
      @Nullable Severity severity,
      @Nullable String worst,
      Support support,
      @JsonIgnore @Nullable LocalDate nextEnd,
      @JsonIgnore Verdict verdict) {}
}
