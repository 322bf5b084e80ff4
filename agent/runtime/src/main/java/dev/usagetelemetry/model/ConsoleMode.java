package dev.usagetelemetry.model;

/** Whether lines go to the console (standard error) as well as to the server's own log. */
public enum ConsoleMode {
  /** Writes to the console only what the server's own log does not already print there. */
  AUTO,
  ALWAYS,
  /** Writes a line to the console only if the server's log does not accept it. */
  NEVER
}
