package dev.usagetelemetry.collector.figures.use;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Says how a number of users relates to their true number. */
public enum Bound {
  /** The number includes everybody who was seen to use the feature. */
  EXACT,
  /**
   * The number of users is a lower bound, because no id reveals whether the users of two days are
   * the same.
   */
  LOWER,

  /** The number would be exact, but is rounded up or down to hide small groups. */
  ROUNDED,

  /** The number would be a lower bound, but is rounded up or down to hide small groups. */
  ROUNDED_LOWER;

  /**
   * Returns the bound of a published number of users.
   *
   * @param users null if the number is hidden
   */
  public static Bound of(boolean isLower, @Nullable Figure users, Threshold threshold) {
    if (threshold.hidesNothing() || users == null || users.isZero()) {
      return isLower ? LOWER : EXACT;
    }
    return isLower ? ROUNDED_LOWER : ROUNDED;
  }

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
