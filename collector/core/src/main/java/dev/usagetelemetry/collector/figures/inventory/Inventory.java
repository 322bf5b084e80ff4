package dev.usagetelemetry.collector.figures.inventory;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.release.Support;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Survey;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The figures of all products together, for the page's section "All products". They exist only with
 * {@code --min-group 1}, since their nodes could be compared with the installations of each
 * product's bars.
 *
 * @param day the latest finished day of any product, or today if there is none
 * @param unrecognized the nodes for which the agent has no profile. Null if none has reported,
 *     which does not mean zero, because such servers are silent by default
 * @param versions counts a node for its product, and again for each of its components
 * @param java the nodes by Java release, the newest first
 */
public record Inventory(
    LocalDate day,
    Figure nodes,
    @Nullable Figure unrecognized,
    List<RiskCounts> answers,
    List<Item> versions,
    List<Java> java) {

  /** The text that replaces a product version or a Java version that a message lacks. */
  public static final String UNKNOWN = "unknown";

  /** The product ids under which a server reports if the agent has no profile for it. */
  public static final Set<String> UNRECOGNIZED = Set.of("jvm", "named-in-the-settings");

  /** The risks for which each node is checked. */
  public enum Question {
    /** The node is insecure, as its product's profile defines that. */
    INSECURE,
    /** Support has ended for the node's product version, or for one of its components. */
    UNSUPPORTED,
    /**
     * Support has ended for one of the node's components. This is checked only for components that
     * are expected to have support dates.
     */
    UNSUPPORTED_COMPONENT,
    UNSUPPORTED_JAVA,
    /**
     * An advisory affects the node's product or one of its components. This is checked only if the
     * collector has advisories.
     */
    EXPOSED;

    @JsonValue
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The numbers of nodes that have a risk ({@code yes}), lack it, or cannot be checked. A zero that
   * unchecked nodes or unreadable messages could make false is null.
   */
  public record RiskCounts(
      Question question, @Nullable Figure yes, @Nullable Figure no, @Nullable Figure unknown) {

    static RiskCounts of(Question question, Survey survey) {
      return new RiskCounts(
          question, survey.yes().count(), survey.negated().yes().count(), survey.unknown().count());
    }
  }

  /**
   * The nodes that run one version of a product or component on one Java release. A component has
   * no counts about security.
   *
   * @param product the id of the product or the component
   * @param inside for a component, the id of the product that contains it
   * @param insecure null instead of zero if the security of some nodes is unknown
   * @param securityUnknown the nodes that do not report whether they are insecure
   */
  public record Item(
      String product,
      String name,
      @Nullable String inside,
      String version,
      String java,
      Figure nodes,
      @Nullable Figure insecure,
      @Nullable Figure securityUnknown,
      Support support,
      @Nullable LocalDate supportEnds) {}

  /** The nodes of all products that run on one feature release of Java, such as 17. */
  public record Java(
      String version, Figure nodes, Support support, @Nullable LocalDate supportEnds) {}
}
