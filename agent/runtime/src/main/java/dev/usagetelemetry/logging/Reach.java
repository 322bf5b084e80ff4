package dev.usagetelemetry.logging;

/**
 * Whether and where a person can read a logged text, ordered from worst to best. {@code LOG} and
 * better count as shown.
 */
public enum Reach {
  /** The text is not in the server's log, since the agent's logger has a level above INFO. */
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
  /** Only the console gets the whole text. */
  CONSOLE,

  /**
   * The console gets the whole text, and there is also a file or an output that is not understood.
   */
  CONSOLE_AND_MORE;

  /**
   * The result for a filter or layout that lets the whole text through. It is the best value, so
   * the output decides.
   */
  static final Reach UNHINDERED = CONSOLE_AND_MORE;

  boolean isShown() {
    return compareTo(LOG) >= 0;
  }

  boolean isOnConsole() {
    return compareTo(CONSOLE) >= 0;
  }

  /** Returns whether the text goes to a standard stream, and to no other output. */
  boolean isOnlyConsole() {
    return this == CONSOLE || this == CONSOLE_OR_NULL_DEVICE;
  }

  /**
   * Returns where a person can read a log text that goes to two outputs: the better result, except
   * that a log file beside an unknown output gives {@code LOG_AND_UNKNOWN}, and either of them
   * beside a console {@code CONSOLE_AND_MORE}.
   */
  Reach beside(Reach other) {
    var better = or(other);
    var worse = and(other);
    if (better == CONSOLE) {
      return worse.compareTo(UNKNOWN) < 0 || worse.isOnlyConsole() ? CONSOLE : CONSOLE_AND_MORE;
    } else if (better.isShown() && worse == CONSOLE_OR_NULL_DEVICE) {
      // A log file has the text, so it counts as shown. Assume that the other output is a real
      // console, so that no second copy is printed.
      return CONSOLE_AND_MORE;
    }
    return better == LOG && worse == UNKNOWN ? LOG_AND_UNKNOWN : better;
  }

  /**
   * Returns where a person can read a log text if a wrapper may pass it to either of two loggers.
   * If their results differ, it is {@code LOG_AND_UNKNOWN} if both show the text, and otherwise the
   * worse result, but no worse than {@code UNKNOWN}.
   */
  Reach either(Reach other) {
    if (this == other || and(other).isOnConsole()) {
      return and(other);
    }
    // If only one of the two loggers drops the text, the result is unknown, so that the agent still
    // tries to write it.
    return isShown() && other.isShown() ? LOG_AND_UNKNOWN : and(other).or(UNKNOWN);
  }

  Reach or(Reach other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /**
   * Returns the worse of two results, for a log text that has to pass two steps in a row, such as a
   * filter and an output.
   */
  Reach and(Reach other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
