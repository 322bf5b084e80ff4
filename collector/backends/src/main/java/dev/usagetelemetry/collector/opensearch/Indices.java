package dev.usagetelemetry.collector.opensearch;

import java.time.LocalDate;
import java.time.YearMonth;

/**
 * Names the OpenSearch indices. There is one for each product and month, so that old data can be
 * removed as whole indices.
 */
final class Indices {

  static final String ALL = "telemetry-*";

  private Indices() {}

  /**
   * Returns the name of the index for a product's messages of a day, such as {@code
   * telemetry-kafka-2026-11}.
   */
  static String of(String product, LocalDate day) {
    return "telemetry-" + product + "-" + YearMonth.from(day);
  }
}
