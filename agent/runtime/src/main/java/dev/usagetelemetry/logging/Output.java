package dev.usagetelemetry.logging;

/** A place for lines that a person reads: the server's log, or standard error. */
@FunctionalInterface
public interface Output {

  /** Writes a text, and returns whether and where a person can read it. Never throws. */
  Reach write(String text);

  /**
   * Predicts without writing whether and where a person could read a text; {@code UNKNOWN} by
   * default.
   */
  default Reach expected() {
    return Reach.UNKNOWN;
  }
}
