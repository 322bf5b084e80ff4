package dev.usagetelemetry.collector.release;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Whether a version still gets fixes. */
public enum Support {
  SUPPORTED,
  ENDED,
  /** No list has the version, or its entry says nothing about support. */
  UNKNOWN;

  /** For programs and people alike. */
  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** That of two parts together: one end decides, and support needs both. */
  public Support and(Support other) {
    return this == SUPPORTED || other == ENDED ? other : this;
  }
}
