package dev.usagetelemetry.collector.estimate;

/** Selects which installations a count includes. */
public enum Population {
  EVERYBODY,
  /** All installations except the short-lived ones. */
  IN_USE
}
