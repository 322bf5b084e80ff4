package dev.usagetelemetry.logging;

import dev.usagetelemetry.model.JvmClasses;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from a logging framework's configuration how far a text at INFO gets.
 *
 * <p>An enabled logger proves nothing: it may have no handlers, or they may have their own
 * threshold. So the agent follows each framework's handlers and appenders as the framework does. An
 * appender that forwards lines counts as far as those behind it. One that writes counts, whatever
 * else the operator has put in its way, such as a filter of their own (decision 0013).
 */
sealed interface Audience permits AppenderAudience, JulAudience, Log4j2Audience {

  /** Loggers to unwrap: a façade's logger holds the framework's, which may hold another one. */
  int DEEPEST = 3;

  /** How far the text gets. */
  Reach reach(Object logger, String text) throws ReflectiveOperationException;

  /**
   * How far the text gets through a logger of any framework or façade.
   *
   * @param jvm opens a framework that is a module of its own
   */
  static Reach of(Object logger, String text, JvmClasses jvm) {
    try {
      return of(logger, text, jvm, DEEPEST);
    } catch (ReflectiveOperationException | RuntimeException notAsWeKnowIt) {
      return Reach.UNKNOWN;
    }
  }

  private static Reach of(Object logger, String text, JvmClasses jvm, int depth)
      throws ReflectiveOperationException {
    // Also the JDK's logging, whose loggers a log manager may extend.
    for (Class<?> type = logger.getClass(); type != null; type = type.getSuperclass()) {
      jvm.open(type.getModule());
    }
    if (Reflected.isA(logger, ".SimpleLogger")) {
      return ofSimple(logger);
    }
    if (Reflected.isA(logger, "org.eclipse.jetty.logging.JettyLogger")) {
      return ofJetty(logger);
    }
    var audience = known(logger);
    if (audience != null) {
      return audience.reach(logger, text);
    }
    return depth > 0 ? ofWrappedLogger(logger, text, jvm, depth) : Reach.UNKNOWN;
  }

  /** SLF4J's simple logger has no handlers. It prints to standard error unless configured so. */
  private static Reach ofSimple(Object logger) throws ReflectiveOperationException {
    var choice = Reflected.field(Reflected.field(logger, "CONFIG_PARAMS"), "outputChoice");
    var target = String.valueOf(Reflected.field(choice, "outputChoiceType"));
    return "FILE".equals(target)
        ? Outlet.of(Reflected.field(choice, "targetPrintStream"))
        : Outlet.ofConsole(target);
  }

  /** Jetty's loggers share one appender, which writes to standard error unless replaced. */
  private static Reach ofJetty(Object logger) throws ReflectiveOperationException {
    var appender = Reflected.call(logger, "getAppender");
    return appender != null && Reflected.isA(appender, ".StdErrAppender")
        ? Outlet.ofConsole("ERR")
        : Reach.LOG;
  }

  private static @Nullable Audience known(Object logger) {
    if (Reflected.isA(logger, "java.util.logging.Logger")) {
      return new JulAudience();
    } else if (Reflected.isA(logger, "ch.qos.logback.classic.Logger")) {
      return new LogbackAudience();
    } else if (Reflected.isA(logger, "log4j.core.Logger")) {
      return new Log4j2Audience();
    }
    return Reflected.isA(logger, "org.apache.log4j.Category") ? new Log4j1Audience() : null;
  }

  /** The reach of the logger that another one holds in a field. */
  private static Reach ofWrappedLogger(Object logger, String text, JvmClasses jvm, int depth)
      throws ReflectiveOperationException {
    @Nullable Reach best = null;
    for (Class<?> type = logger.getClass(); type != null; type = type.getSuperclass()) {
      for (var field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && isLogger(field.getType())
            && field.trySetAccessible()) {
          var inner = field.get(logger);
          if (inner != null && inner != logger) {
            var reach = of(inner, text, jvm, depth - 1);
            best = best == null ? reach : best.or(reach);
          }
        }
      }
    }
    return best == null ? Reach.UNKNOWN : best;
  }

  /** By its name, which is {@code Logger} or {@code Log} in every framework and façade. */
  private static boolean isLogger(Class<?> type) {
    return type.getSimpleName().endsWith("Logger") || type.getSimpleName().endsWith("Log");
  }
}
