package dev.usagetelemetry.logging;

/** A place for lines that a person reads: the server's log, or standard error. */
@FunctionalInterface
public interface Output {

  /**
   * Writes a text at the host application's normal log level, and returns whether and where a
   * person can read it. Never throws.
   */
  Reach write(String text);

  /**
   * Returns whether a text written here would get to a reader, if that is known without writing;
   * otherwise {@code UNKNOWN}.
   */
  default Reach expected() {
    return Reach.UNKNOWN;
  }
}
