package dev.usagetelemetry.logging;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * A {@code java.util.logging} record at INFO.
 *
 * @param logger of the JDK, or of a log manager that replaces its internals
 * @param record without parameters, so that its text is not a template
 */
record JulLine(Logger logger, LogRecord record) implements LogCall {

  /**
   * Sets the source of the record. Without it, formatting the record would walk the stack, load 14
   * classes and print the name of one of ours.
   */
  static JulLine of(Logger logger, String text) {
    var record = new LogRecord(Level.INFO, text);
    record.setLoggerName(LogRoute.LOGGER);
    record.setSourceClassName(LogRoute.LOGGER);
    record.setSourceMethodName("info");
    return new JulLine(logger, record);
  }

  @Override
  public boolean write() {
    logger.log(record);
    return true;
  }
}
