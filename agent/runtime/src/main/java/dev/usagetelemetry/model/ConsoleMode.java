package dev.usagetelemetry.model;

/** Whether lines go to the console (standard error) as well as to the server's own log. */
public enum ConsoleMode {
  /** Writes to the console only what the server's own log does not already print there. */
  AUTO,
  ALWAYS,
  /**
   * Writes a line to standard error only if the agent cannot confirm that the server's log shows
   * it.
   */
  NEVER
}
