package dev.usagetelemetry.collector.estimate;

/** Which installations are counted. */
public enum Population {
  EVERYBODY,
  /** All but tests. */
  IN_USE
}
