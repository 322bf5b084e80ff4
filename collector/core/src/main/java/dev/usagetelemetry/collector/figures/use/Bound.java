package dev.usagetelemetry.collector.figures.use;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Says whether a number of users is exact or only a lower bound. */
public enum Bound {
  /** The number includes everybody who was seen to use the feature. */
  EXACT,
  /**
   * The number of users is a lower bound, because no id reveals whether the users of two days are
   * the same.
   */
  LOWER;

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
