package dev.usagetelemetry.logging;

import java.util.Enumeration;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Follows an event through the appenders of Logback or Log4j 1. It goes to the appenders of its
 * logger and of each parent, until one is not additive.
 */
abstract sealed class AppenderInspector permits LogbackInspector, Log4j1Inspector {

  private final Object logger;
  private final String isAdditive;
  private final String appenders;

  /** Takes the names of the framework's methods for these two facts. */
  AppenderInspector(Object logger, String isAdditive, String appenders) {
    this.logger = logger;
    this.isAdditive = isAdditive;
    this.appenders = appenders;
  }

  /** What the level of the logger and the filters of the whole framework say. */
  abstract Reach ofLogger(Object logger) throws ReflectiveOperationException;

  /** What the state, the threshold and the filters of an appender say. */
  abstract Reach ofFilters(Object appender) throws ReflectiveOperationException;

  /** Where an appender of the framework writes the event, or passes it on to. */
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

  /** The best of the appenders of a logger, or of an appender that has nested ones. */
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
