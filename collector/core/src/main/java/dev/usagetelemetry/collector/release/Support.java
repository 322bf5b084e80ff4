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

  /**
   * That of a product with a component. Many components state no support, so only an end counts.
   */
  public Support around(Support component) {
    return component == ENDED ? ENDED : this;
  }
}
