package dev.usagetelemetry.model;

/** Whether lines go to the console (standard error) as well as to the server's own log. */
public enum ConsoleMode {
  /** Whatever the server's log does not bring to the console itself. */
  AUTO,
  /** Everything. */
  ALWAYS,
  /** Only what the server's log does not take. */
  NEVER
}
