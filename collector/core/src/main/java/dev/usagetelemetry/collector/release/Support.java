package dev.usagetelemetry.collector.release;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.logic.Ternary;
import java.util.Locale;

/** Whether a version still gets fixes. */
public enum Support {
  SUPPORTED,
  ENDED,
  /** No list has the version, or its entry says nothing about support. */
  UNKNOWN;

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  public Ternary hasEnded() {
    return switch (this) {
      case ENDED -> Ternary.YES;
      case SUPPORTED -> Ternary.NO;
      case UNKNOWN -> Ternary.UNKNOWN;
    };
  }

  public Support and(Support other) {
    return this == SUPPORTED || other == ENDED ? other : this;
  }
}
