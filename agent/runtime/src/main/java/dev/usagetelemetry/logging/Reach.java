package dev.usagetelemetry.logging;

/**
 * How far a logged text gets toward a human reader, from worst to best. The text counts as shown if
 * it got to a log file or to a console.
 */
public enum Reach {
  /** Nobody can read the text, since the agent's logger has a level above INFO. */
  LOGGER_OFF,
  /** Nobody can read the text: a threshold, a missing appender or a closed stream stops it. */
  NOBODY,
  /**
   * The agent does not understand a filter or an output on the text's way, or only a part of the
   * text arrives.
   */
  UNKNOWN,
  /**
   * A standard stream gets the text, but on this system that stream cannot be distinguished from
   * the null device.
   */
  CONSOLE_OR_NULL_DEVICE,
  /** An output that the agent understands writes the whole text to a file. */
  LOG,
  /** A file gets the whole text, and another output, which may be a console, is not understood. */
  LOG_AND_UNKNOWN,
  CONSOLE;

  /**
   * The result for a filter or a layout that lets the whole text through. It is the best value, so
   * the output behind it decides.
   */
  static final Reach UNHINDERED = CONSOLE;

  boolean isShown() {
    return compareTo(LOG) >= 0;
  }

  /** Combines the results of two parallel outputs that both get the text. */
  Reach beside(Reach other) {
    var better = or(other);
    var worse = and(other);
    if (better.isShown() && worse == CONSOLE_OR_NULL_DEVICE) {
      // The file proves that the text was shown, and if the other output is a console, it needs no
      // second copy.
      return CONSOLE;
    }
    return better == LOG && worse == UNKNOWN ? LOG_AND_UNKNOWN : better;
  }

  /**
   * Combines the results of two loggers inside a wrapper that may write to either or to both.
   * Neo4j's logger writes to both, and only one of the two reaches the console.
   */
  Reach either(Reach other) {
    if (this == other) {
      return this;
    }
    // If only one of the two loggers is silent, the result is unknown, so that the text is still
    // written.
    return isShown() && other.isShown() ? LOG_AND_UNKNOWN : and(other).or(UNKNOWN);
  }

  Reach or(Reach other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /** Returns the worse of the two results, for two steps in a row that the text has to pass. */
  Reach and(Reach other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
