package dev.usagetelemetry.logging;

import java.util.Enumeration;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * Follows an event through the appenders of Logback or Log4j 1. It goes to the appenders of its
 * logger and of each parent, until one is not additive. An asynchronous appender has nested ones.
 */
abstract sealed class AppenderAudience implements Audience permits LogbackAudience, Log4j1Audience {

  private final String isAdditive;
  private final String appenders;

  /** Takes the names of the methods for these two facts. */
  AppenderAudience(String isAdditive, String appenders) {
    this.isAdditive = isAdditive;
    this.appenders = appenders;
  }

  /** An event at INFO. */
  abstract Object event(Object logger, String text) throws ReflectiveOperationException;

  /** Whether an appender drops the event, because of its state, its threshold or a filter. */
  abstract boolean isDenied(Object appender, Object event) throws ReflectiveOperationException;

  @Override
  public final Reach reach(Object logger, String text) throws ReflectiveOperationException {
    var event = event(logger, text);
    var best = Reach.NOBODY;
    for (@Nullable Object at = logger;
        at != null;
        at = Reflected.isTrue(at, isAdditive) ? Reflected.fieldOrNull(at, "parent") : null) {
      best = best.or(best(at, event));
    }
    return best;
  }

  private Reach best(Object attachable, Object event) throws ReflectiveOperationException {
    var attached = Reflected.call(attachable, appenders);
    var each =
        attached instanceof Enumeration<?> all
            ? all.asIterator()
            : (@Nullable Iterator<?>) attached;
    var best = Reach.NOBODY;
    while (each != null && each.hasNext()) {
      var appender = each.next();
      if (!isDenied(appender, event)) {
        best =
            best.or(
                Reflected.has(appender, appenders, 0)
                    ? best(appender, event)
                    : Outlet.ofAppender(appender, Reflected.field(event, "message")));
      }
    }
    return best;
  }
}
