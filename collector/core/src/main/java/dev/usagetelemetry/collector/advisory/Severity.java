package dev.usagetelemetry.collector.advisory;

import com.fasterxml.jackson.annotation.JsonValue;
import java.text.Normalizer;
import java.util.Locale;

/** How severe a vulnerability is. The constants are ordered from most to least severe. */
public enum Severity {
  CRITICAL,
  HIGH,
  MEDIUM,
  LOW,
  UNKNOWN;

  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Parses a severity as GitHub, Bitnami, Apache or Red Hat words it. */
  static Severity ofWord(String word) {
    var plain = Normalizer.normalize(word, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    return switch (plain.replaceAll("[^a-z]", "")) {
      case "critical" -> CRITICAL;
      case "high", "important" -> HIGH;
      case "medium", "moderate" -> MEDIUM;
      case "low" -> LOW;
      default -> UNKNOWN;
    };
  }

  Severity orWorse(Severity other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
