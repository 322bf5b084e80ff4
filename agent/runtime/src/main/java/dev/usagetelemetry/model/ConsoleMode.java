package dev.usagetelemetry.model;

/** Whether lines go to the console (standard error) as well as to the server's own log. */
public enum ConsoleMode {
  /**
   * The disclosure, unless the server's log is on the console, and whatever that log does not take.
   */
  AUTO,
  /** Everything. */
  ALWAYS,
  /** Only what the server's log does not take. */
  NEVER
}
