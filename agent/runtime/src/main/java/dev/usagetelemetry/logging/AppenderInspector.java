package dev.usagetelemetry.logging;

import dev.usagetelemetry.reflect.Reflected;
import java.util.Enumeration;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Follows a log event through the appenders of Logback or Log4j 1, including those of parent
 * loggers, to find out whether a person can read it.
 */
abstract sealed class AppenderInspector permits LogbackInspector, Log4j1Inspector {

  private final Object logger;
  private final String isAdditive;
  private final String appenders;

  /** The number of queues between the logger and the appender that is being inspected. */
  private int queues;

  /**
   * Takes the names of two methods to call by reflection: the one that says whether a logger is
   * additive, and the one that lists appenders.
   */
  AppenderInspector(Object logger, String isAdditive, String appenders) {
    this.logger = logger;
    this.isAdditive = isAdditive;
    this.appenders = appenders;
  }

  /**
   * Returns {@code UNHINDERED} if the logger's level and the global filters let the event through,
   * {@code NOBODY} if not, and {@code UNKNOWN} for an unknown filter.
   */
  abstract Reach ofLogger(Object logger) throws ReflectiveOperationException;

  /**
   * Returns {@code UNHINDERED} if an appender is active and its threshold and filters let the event
   * through, {@code NOBODY} if not, and {@code UNKNOWN} for an unknown filter.
   */
  abstract Reach ofFilters(Object appender) throws ReflectiveOperationException;

  /**
   * Returns whether and where a person can read the event once this appender has written or
   * forwarded it.
   */
  abstract Reach ofOutput(Object appender) throws ReflectiveOperationException;

  /** Flushes an appender under its own lock. Returns false or throws if that may have failed. */
  abstract boolean flush(Object appender) throws ReflectiveOperationException;

  /**
   * Flushes a buffered appender, and returns whether its events have left the process. Behind a
   * queue, the flush could come before the event, and so proves nothing.
   */
  final boolean tryFlush(Object appender) throws ReflectiveOperationException {
    return queues == 0 && flush(appender);
  }

  /** Returns whether and where a person can read the event behind an asynchronous appender. */
  final Reach ofQueue(Object queue) throws ReflectiveOperationException {
    queues++;
    try {
      return ofAttached(queue);
    } finally {
      queues--;
    }
  }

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
   * Returns whether and where a person can read the event through any appender that is attached to
   * this logger or appender.
   */
  private Reach ofAttached(Object attachable) throws ReflectiveOperationException {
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
