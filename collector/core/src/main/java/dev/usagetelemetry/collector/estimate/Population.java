package dev.usagetelemetry.collector.estimate;

/** Which installations are counted. */
public enum Population {
  EVERYBODY,
  /** All but the short-lived ones. */
  IN_USE
}
