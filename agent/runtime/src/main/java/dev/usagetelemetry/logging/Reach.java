package dev.usagetelemetry.logging;

/** How far a text gets, from worst to best. It was shown if it got to a log or to a console. */
public enum Reach {
  /** Nobody can read it, since the agent's logger has a level above INFO. */
  LOGGER_OFF,
  /** Nobody can read it: a threshold, a missing appender or a closed stream stops it. */
  NOBODY,
  /** Something on its way is not understood, or only a part of it arrives. */
  UNKNOWN,
  /** A standard stream gets it, but this system cannot tell that stream from the null device. */
  CONSOLE_OR_NULL_DEVICE,
  /** An output that the agent understands writes all of it to a file. */
  LOG,
  /** A file gets all of it, and another output, which may be a console, is not understood. */
  LOG_AND_UNKNOWN,
  /** A console of this process gets all of it. */
  CONSOLE;

  /** What a filter or a layout says that holds nothing back: the output behind it decides. */
  static final Reach UNHINDERED = CONSOLE;

  boolean isShown() {
    return compareTo(LOG) >= 0;
  }

  /** For two outputs that both get the text. */
  Reach beside(Reach other) {
    var better = or(other);
    var worse = and(other);
    if (better.isShown() && worse == CONSOLE_OR_NULL_DEVICE) {
      // The file proves that the text was shown, and a console would not need a second copy.
      return CONSOLE;
    }
    return better == LOG && worse == UNKNOWN ? LOG_AND_UNKNOWN : better;
  }

  /**
   * For two loggers inside a third, which may write to one of them or to both. Neo4j's logger
   * writes to both, and only one of the two reaches the console.
   */
  Reach either(Reach other) {
    if (this == other) {
      return this;
    }
    // If only one of the two is silent, the text is still worth writing.
    return isShown() && other.isShown() ? LOG_AND_UNKNOWN : and(other).or(UNKNOWN);
  }

  /** The better of the two. */
  Reach or(Reach other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /** For two steps in a row, both of which the text has to pass. */
  Reach and(Reach other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
