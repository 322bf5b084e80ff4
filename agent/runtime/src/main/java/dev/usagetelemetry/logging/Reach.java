package dev.usagetelemetry.logging;

/** How far a line gets. A text was shown if it got to a log or to a console. */
public enum Reach {
  /** Nobody can read it: a threshold, a missing appender or a closed stream stops it. */
  NOBODY,
  /**
   * The agent does not understand the logger, or the log has only a part of the text, so standard
   * error gets it as well.
   */
  UNKNOWN,
  /** The server's configuration writes it to a file, a socket or an appender of its own. */
  LOG,
  /** A console of this process gets it. */
  CONSOLE;

  boolean isShown() {
    return compareTo(UNKNOWN) > 0;
  }

  Reach or(Reach other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
