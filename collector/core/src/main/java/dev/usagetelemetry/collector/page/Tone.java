package dev.usagetelemetry.collector.page;

import java.util.Locale;

/** The meanings of the page's colors. A color is always accompanied by words that say the same. */
enum Tone {
  BAD,
  WARNING,
  UNKNOWN,
  CLEAR;

  String style() {
    return name().toLowerCase(Locale.ROOT);
  }
}
