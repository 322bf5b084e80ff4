package dev.usagetelemetry.logging;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * A call that writes one {@code java.util.logging} record at INFO.
 *
 * @param record a record without parameters, so that its text is not treated as a template
 */
record JulLine(Logger logger, LogRecord record) implements LogCall {

  /**
   * Creates the call, and sets the record's source class and method. Without them, formatting the
   * record would walk the stack, load 14 classes and print the name of an agent class.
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
