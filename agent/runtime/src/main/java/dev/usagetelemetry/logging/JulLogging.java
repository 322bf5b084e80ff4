package dev.usagetelemetry.logging;

import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Writes through {@code java.util.logging}. Calls it directly and not by reflection, for which JDK
 * 18 and newer generate classes at each start (contributing/decisions/0012).
 *
 * <p>This is safe in a JVM without that module: calls are linked lazily, and are reached only if
 * the server has created its LogManager.
 */
final class JulLogging implements LogRoute {

  @Override
  public @Nullable LogCall line(ServerClasses classes, String text) {
    // RootLogger is loaded when the LogManager is created. If the agent created the manager, the
    // server could no longer choose its own.
    if (!classes.hasJdkClass("java.logging", "java.util.logging.LogManager$RootLogger")
        || isBoundToLog4j2()) {
      return null;
    }
    var logger = Logger.getLogger(LOGGER);
    if (!logger.isLoggable(Level.INFO)) {
      return new LogCall.Disabled(logger);
    }
    return JulLine.of(logger, text);
  }

  /**
   * Returns whether Log4j 2 has replaced the JDK's log manager. A call from the agent's isolated
   * class loader would then create a second logger context.
   */
  private static boolean isBoundToLog4j2() {
    var inUse = LogManager.getLogManager().getClass();
    return inUse.getName().startsWith("org.apache.logging.log4j.");
  }
}
