package dev.usagetelemetry.collector.opensearch;

import java.time.LocalDate;
import java.time.YearMonth;

/** One index for each product and month, so that old ones can be removed whole. */
final class Indices {

  static final String ALL = "telemetry-*";

  private Indices() {}

  /** The one that has a day: {@code telemetry-kafka-2026-11}. */
  static String of(String product, LocalDate day) {
    return "telemetry-" + product + "-" + YearMonth.from(day);
  }
}
