package dev.usagetelemetry.collector.schema;

/** What a number is a number of, if not of things. */
public enum Unit {
  NONE,
  BYTES,
  SECONDS,
  MILLISECONDS,
  DAYS
}
