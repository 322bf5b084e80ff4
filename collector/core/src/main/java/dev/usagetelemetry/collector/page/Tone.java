package dev.usagetelemetry.collector.page;

import java.util.Locale;

/** What a color says, all over the page. Words always say it too. */
enum Tone {
  BAD,
  WARNING,
  UNKNOWN,
  CLEAR;

  /** Its class in the style sheet. */
  String style() {
    return name().toLowerCase(Locale.ROOT);
  }
}
