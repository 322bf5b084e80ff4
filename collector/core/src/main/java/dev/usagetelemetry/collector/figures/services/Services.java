package dev.usagetelemetry.collector.figures.services;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.usagetelemetry.collector.advisory.Advisory;
import dev.usagetelemetry.collector.advisory.AffectedStatus;
import dev.usagetelemetry.collector.advisory.Severity;
import dev.usagetelemetry.collector.advisory.Upgrade;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Survey;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The services that have reported in the last week, and the versions that each runs now.
 *
 * @param count the number of different service labels
 * @param exposed the services that a known advisory affects
 * @param unsupported the services with a product, a component or a Java version whose support has
 *     ended
 * @param unlabeled the number of nodes without a label, which count as no service
 * @param list the services, the one with the worst risk first
 * @param unlisted the number of rows that were left out because of a limit
 */
public record Services(
    Figure count,
    RiskCounts exposed,
    RiskCounts unsupported,
    Figure unlabeled,
    List<Service> list,
    Figure unlisted) {
  /**
   * The numbers of services that have a risk ({@code yes}), lack it, or cannot be checked. {@code
   * yes} and {@code unknown} are null instead of a zero that missing data could make false.
   */
  public record RiskCounts(
      @Nullable Figure yes, Figure no, @Nullable Figure unknown, @JsonIgnore Survey survey) {

    static RiskCounts of(Survey survey) {
      return new RiskCounts(
          survey.yes().count(),
          requireNonNull(survey.no().count()),
          survey.unknown().count(),
          survey);
    }
  }

  /**
   * One service, or the group of all nodes without a label.
   *
   * @param name the label; null for the nodes without one
   * @param stacks the combinations of versions that it runs, the worst first; there are several
   *     during a rollout
   */
  public record Service(@Nullable String name, Risk risk, List<Stack> stacks) {}

  /**
   * One combination of versions that nodes of a service run, and when such a node last reported.
   *
   * @param components the components and libraries
   * @param unreported the parts whose versions the messages lack
   * @param undated the parts without an end-of-support date, which make the support unknown
   * @param findings the advisories that affect this combination, the most severe first
   * @param vulnerable the parts that have advisories, the one with the most severe first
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
      @JsonIgnore List<Vulnerable> vulnerable,
      @JsonIgnore Instant lastReport) {

    /** Returns the ids of the advisories that affect these versions, the most severe first. */
    @JsonProperty
    public List<String> advisoryIds() {
      return findings.stream().map(Advisory::id).toList();
    }

    @JsonProperty
    public LocalDate lastDay() {
      return LocalDate.ofInstant(lastReport, ZoneOffset.UTC);
    }
  }

  /** A part that has advisories, and the upgrade that fixes them. */
  public record Vulnerable(Part part, Upgrade upgrade) {}

  /**
   * One piece of software that a service runs: its product, a component, a library or Java.
   *
   * @param version null if the version is unknown
   * @param check always {@code NONE} for Java, because messages lack Java's update number
   */
  public record Part(
      String id,
      String name,
      @Nullable String version,
      Support support,
      @JsonIgnore @Nullable LocalDate supportEnds,
      @JsonIgnore Check check) {}

  /** How far a part could be checked against the advisories. */
  public enum Check {
    FULL,
    /** Some advisories affect the part, and further ones may. */
    PARTIAL,
    NONE
  }

  /**
   * The combined risk of the software that a service runs.
   *
   * @param advisories the number of advisories that affect it; null instead of zero if some
   *     software other than Java could not be checked
   * @param worst the id of the most severe advisory
   * @param support ended if any software's support has ended; otherwise unknown if expected dates
   *     are missing
   * @param nextEnd the earliest end of support after today
   */
  public record Risk(
      @Nullable Figure advisories,
      @Nullable Severity severity,
      @Nullable String worst,
      Support support,
      @JsonIgnore @Nullable LocalDate nextEnd,
      @JsonIgnore AffectedStatus verdict) {}
}
