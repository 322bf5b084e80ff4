package dev.usagetelemetry.collector.figures.inventory;

import com.fasterxml.jackson.annotation.JsonInclude;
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
 * What runs in a whole fleet. If small groups are hidden, it only adds up figures that the charts
 * of the products show, or that are rounded for each product, and all that is hidden is unknown
 * here.
 *
 * @param day the last one that is over, or today if there is no other
 * @param unrecognized nodes without a profile. Null if none has reported: they are silent by
 *     default, so that does not mean zero
 * @param versions each node once, and once more for each of its components
 * @param java each node once, the newest release first
 */
public record Inventory(
    LocalDate day,
    Figure nodes,
    @Nullable Figure unrecognized,
    List<Answer> answers,
    List<Item> versions,
    List<Java> java) {

  /** In place of a version or a release of Java that a message lacks. */
  public static final String UNKNOWN = "unknown";

  /** The ids under which a server without a profile reports. */
  public static final Set<String> UNRECOGNIZED = Set.of("jvm", "named-in-the-settings");

  /** What is asked of each node. */
  public enum Question {
    /** By the rule of its product's profile. */
    INSECURE,
    /** The support of its product's version, or of one of its components, has ended. */
    UNSUPPORTED,
    /** The same for its components alone; asked only of nodes that have some. */
    UNSUPPORTED_COMPONENT,
    UNSUPPORTED_JAVA,
    /** An advisory affects its product or one of its components; asked only if some were given. */
    EXPOSED;

    @JsonValue
    public String id() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Nodes by their answer. {@code yes} and {@code no} are null in place of zero if any node is
   * unknown, and all three are if a stored day of the week cannot be read.
   *
   * @param fewerThan in place of {@code yes}, if there are some, but too few in each product
   */
  public record Answer(
      Question question,
      @Nullable Figure yes,
      @Nullable Figure no,
      @Nullable Figure unknown,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Figure fewerThan) {

    static Answer of(Question question, Survey survey) {
      return new Answer(
          question,
          survey.yes().count(),
          survey.negated().yes().count(),
          survey.unknown().count(),
          survey.yes().fewerThan());
    }
  }

  /**
   * The nodes that run a version on one release of Java.
   *
   * @param product the id of a product or a component
   * @param inside the id of the product around it, if it is a component there
   * @param java null if small groups are hidden
   * @param insecure null if none is known to be and some do not tell, for a component, and if small
   *     groups are hidden
   * @param securityUnknown the nodes that do not tell; null in the last two cases
   */
  public record Item(
      String product,
      String name,
      @Nullable String inside,
      String version,
      @Nullable String java,
      Figure nodes,
      @Nullable Figure insecure,
      @Nullable Figure securityUnknown,
      Support support,
      @Nullable LocalDate supportEnds) {}

  /** The nodes of all products on one feature release of Java. */
  public record Java(
      String version, Figure nodes, Support support, @Nullable LocalDate supportEnds) {}
}
