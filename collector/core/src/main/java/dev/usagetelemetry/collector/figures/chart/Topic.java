package dev.usagetelemetry.collector.figures.chart;

import dev.usagetelemetry.collector.schema.Headings;
import java.util.Set;

/** The subject of a chart. The page shows the charts of one topic together, below its heading. */
public record Topic(Kind kind, String heading) {

  /** The kinds of topics, in the order of the page. */
  public enum Kind {
    FEATURES,
    USE,
    /** The fields of this product alone. */
    OWN,
    OWN_OTHERS,
    OVER_TIME,
    /** The fields that all products have. */
    COMMON,
    COMMON_OTHERS,
    /** Charts for which the page has a place outside the list of topics. */
    APART
  }

  public static final Topic FEATURES = new Topic(Kind.FEATURES, "");
  public static final Topic USE = new Topic(Kind.USE, "How often features are used");
  public static final Topic OVER_TIME = new Topic(Kind.OVER_TIME, "Over time");
  public static final Topic MORE = new Topic(Kind.COMMON_OTHERS, "More");
  public static final Topic APART = new Topic(Kind.APART, "");

  private static final Set<String> COMMON_KEYS =
      Set.of("environment", "components", "uptime", "tag", "version");

  /** Returns the topic of a field such as {@code environment.coreCount}, which is its section. */
  public static Topic ofField(String field, Headings headings) {
    var path = field.split("\\.", 2);
    var isCommon = COMMON_KEYS.contains(path[0]);
    if (path.length == 1) {
      return isCommon ? MORE : new Topic(Kind.OWN_OTHERS, "Other fields");
    }
    return new Topic(isCommon ? Kind.COMMON : Kind.OWN, headings.ofSection(path[0]));
  }

  /** Returns whether the charts of this topic differ from product to product. */
  public boolean isOwn() {
    return kind == Kind.USE || kind == Kind.OWN || kind == Kind.OWN_OTHERS;
  }
}
