package dev.usagetelemetry.logging;

import dev.usagetelemetry.reflect.Reflected;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a person can read a text that is given to a logger of Logback, Log4j, SLF4J,
 * Jetty or a façade. A server that uses only the JDK's logging never loads this class.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class LibraryLoggers {

  private final LogInspector inspector;
  private final String text;
  private final boolean isNamedByProfile;

  LibraryLoggers(LogInspector inspector, String text, boolean isNamedByProfile) {
    this.inspector = inspector;
    this.text = text;
    this.isNamedByProfile = isNamedByProfile;
  }

  Reach of(Object logger) throws ReflectiveOperationException {
    if (KnownCode.isA(logger, "ch.qos.logback.classic.Logger")) {
      return new LogbackInspector(logger, text).reach();
    } else if (KnownCode.isA(logger, "log4j.core.Logger")) {
      return new Log4j2Inspector(logger, text, !isNamedByProfile, inspector).reach();
    } else if (KnownCode.isA(logger, "org.apache.log4j.Category")) {
      return new Log4j1Inspector(logger, text).reach();
    } else if (KnownCode.isA(logger, "org.slf4j.simple.SimpleLogger")
        || KnownCode.isA(logger, "org.slf4j.impl.SimpleLogger")) {
      return Reflected.isTrue(logger, "isInfoEnabled") ? ofSimple(logger) : Reach.NOBODY;
    } else if (KnownCode.isA(logger, "org.eclipse.jetty.logging.JettyLogger")) {
      return Reflected.isTrue(logger, "isInfoEnabled") ? ofJetty(logger) : Reach.NOBODY;
    }
    return ofWrapped(logger);
  }

  /**
   * Returns whether and where a person can read the output of SLF4J's simple logger, which has no
   * filters or layout.
   */
  private static Reach ofSimple(Object logger) throws ReflectiveOperationException {
    var choice = Reflected.field(Reflected.field(logger, "CONFIG_PARAMS"), "outputChoice");
    var kept = Reflected.fieldOrNull(choice, "targetPrintStream");
    if (kept != null) {
      return StreamInspector.of(kept);
    }
    return Reflected.field(choice, "outputChoiceType").toString().equals("SYS_OUT")
        ? StreamInspector.ofSystemOut()
        : StreamInspector.of(System.err);
  }

  /**
   * Returns whether a person can read what Jetty's loggers write. They share one appender, which
   * writes to standard error unless it has its own stream.
   */
  private static Reach ofJetty(Object logger) throws ReflectiveOperationException {
    var appender = Reflected.call(logger, "getAppender");
    if (appender == null
        || !KnownCode.isA(appender, "org.eclipse.jetty.logging.StdErrAppender")
        || !KnownCode.writesAsItsFramework(appender)) {
      return Reach.UNKNOWN;
    }
    var stream = Reflected.fieldOrNull(appender, "stream");
    return StreamInspector.of(stream == null ? System.err : stream);
  }

  /**
   * Returns whether a person can read a text given to a logging façade, by inspecting the loggers
   * in its fields. If there are several, it may use any, so all must show the text.
   */
  private Reach ofWrapped(Object logger) throws IllegalAccessException {
    @Nullable Reach all = null;
    for (Class<?> type = logger.getClass(); type != null; type = type.getSuperclass()) {
      for (var field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && isLogger(field.getType())
            && field.trySetAccessible()) {
          var inner = field.get(logger);
          if (inner != null && inner != logger) {
            var reach = inspector.of(inner, isNamedByProfile);
            all = all == null ? reach : all.either(reach);
          }
        }
      }
    }
    return all == null ? Reach.UNKNOWN : all;
  }

  /**
   * Returns whether a type's name ends in {@code Logger} or {@code Log}, as that of every
   * framework's logger does.
   */
  private static boolean isLogger(Class<?> type) {
    return type.getSimpleName().endsWith("Logger") || type.getSimpleName().endsWith("Log");
  }
}
