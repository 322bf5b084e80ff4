package dev.usagetelemetry.collector.schema;

/** The unit of a numeric field. A plain count has {@code NONE}. */
public enum Unit {
  NONE,
  BYTES,
  SECONDS,
  MILLISECONDS,
  DAYS
}
