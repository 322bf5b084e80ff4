package dev.usagetelemetry.logging;

import java.util.Enumeration;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Follows a log event through the appenders of Logback or Log4j 1, to find out whether a person can
 * read it. The event goes to the appenders of its logger and of each parent logger, until a logger
 * is not additive.
 */
abstract sealed class AppenderInspector permits LogbackInspector, Log4j1Inspector {

  private final Object logger;
  private final String isAdditive;
  private final String appenders;

  /**
   * Creates the inspector.
   *
   * @param isAdditive the name of the logger's method that says whether it is additive
   * @param appenders the name of the method that lists the appenders
   */
  AppenderInspector(Object logger, String isAdditive, String appenders) {
    this.logger = logger;
    this.isAdditive = isAdditive;
    this.appenders = appenders;
  }

  /**
   * Returns whether the logger's level and the framework's global filters let the event through.
   */
  abstract Reach ofLogger(Object logger) throws ReflectiveOperationException;

  /** Returns whether an appender's state, threshold and filters let the event through. */
  abstract Reach ofFilters(Object appender) throws ReflectiveOperationException;

  /**
   * Returns whether a person can read the log event after an appender has written or forwarded it,
   * and where (log file or console).
   */
  abstract Reach ofOutput(Object appender) throws ReflectiveOperationException;

  final Reach reach() throws ReflectiveOperationException {
    var best = Reach.NOBODY;
    for (@Nullable Object at = logger;
        at != null;
        at = Reflected.isTrue(at, isAdditive) ? Reflected.fieldOrNull(at, "parent") : null) {
      best = best.beside(ofAttached(at));
    }
    return ofLogger(logger).and(best);
  }

  /**
   * Returns whether a person could read the event in a log file or on a console, through any
   * appender attached to this logger or appender. The best result counts.
   */
  final Reach ofAttached(Object attachable) throws ReflectiveOperationException {
    var attached = Reflected.call(attachable, appenders);
    var each =
        attached instanceof Enumeration<?> all
            ? all.asIterator()
            : (@Nullable Iterator<?>) attached;
    var best = Reach.NOBODY;
    while (each != null && each.hasNext()) {
      best = best.beside(ofAppender(each.next()));
    }
    return best;
  }

  final Reach ofAppender(Object appender) {
    try {
      if (!KnownCode.writesAsItsFramework(appender)) {
        return Reach.UNKNOWN;
      }
      var filters = ofFilters(appender);
      return filters == Reach.NOBODY ? filters : filters.and(ofOutput(appender));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError unknownLayout) {
      return Reach.UNKNOWN;
    }
  }
}
