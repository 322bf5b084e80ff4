package dev.usagetelemetry.notice;

import java.util.Locale;

/** How severe a vulnerability is, the most severe first. */
public enum Severity {
  CRITICAL,
  HIGH,
  MEDIUM,
  LOW,
  UNKNOWN;

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Severity of(String word) {
    for (var severity : values()) {
      if (severity.word().equalsIgnoreCase(word)) {
        return severity;
      }
    }
    return UNKNOWN;
  }
}
