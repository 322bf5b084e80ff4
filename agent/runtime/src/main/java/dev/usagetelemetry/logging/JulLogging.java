package dev.usagetelemetry.logging;

import dev.usagetelemetry.reflect.Reflected;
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
    // RootLogger is initialized when the LogManager is created. If the agent created the manager,
    // the server could no longer choose its own.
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
   * Writes a text to the JDK's logger behind a façade, which would name the JDK's reflection as the
   * source. Takes the façade's own logger, since a name has another logger in each of Tomcat's
   * wars.
   *
   * @return false if the façade leads to another log, and nothing was written
   */
  static boolean writeBehind(Object facade, String text) throws ReflectiveOperationException {
    var inner = facade;
    while (inner != null && KnownCode.isOneOf(inner, KnownCode.ADAPTERS)) {
      inner = Reflected.fieldOrNull(inner, "logger");
    }
    if (inner == null || !KnownCode.isA(inner, "java.util.logging.Logger")) {
      return false;
    }
    var line = JulLine.of((Logger) inner, text);
    // A profile may have named one of the server's own loggers.
    line.record().setLoggerName(line.logger().getName());
    return line.write();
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
