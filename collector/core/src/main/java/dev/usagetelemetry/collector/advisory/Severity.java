package dev.usagetelemetry.collector.advisory;

import com.fasterxml.jackson.annotation.JsonValue;
import java.text.Normalizer;
import java.util.Locale;

/** How severe a vulnerability is, the most severe first. */
public enum Severity {
  CRITICAL,
  HIGH,
  MEDIUM,
  LOW,
  /** Its record has no rating that can be read. */
  UNKNOWN;

  /** For programs and people alike. */
  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** By the words of GitHub, Bitnami, Apache and Red Hat. */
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
