package dev.usagetelemetry.logging;

import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Follows a record through the handlers of {@code java.util.logging}, or of a log manager that
 * replaces its internals. The record goes to the handlers of its logger and of each parent, until a
 * logger does not use its parent's handlers.
 */
record JulAudience() implements Audience {

  /** Handlers that forward or keep records but write nothing themselves. */
  private static final String[] SILENT = {
    "AsyncHandler", "DelayedHandler", "MemoryHandler", "NullHandler"
  };

  /** JBoss's filters that always give the same answer. Others may count their calls. */
  private static final List<String> KNOWN_FILTERS =
      List.of("DenyAllFilter", "LevelFilter", "LevelRangeFilter");

  @Override
  public Reach reach(Object logger, String text) throws ReflectiveOperationException {
    var first = (Logger) logger;
    var line = JulLine.of(first, text).record();
    var best = Reach.NOBODY;
    for (var at = first; at != null; at = at.getUseParentHandlers() ? at.getParent() : null) {
      best = best.or(best(at.getHandlers(), line));
    }
    return best;
  }

  private static Reach best(Handler @Nullable [] handlers, LogRecord line)
      throws ReflectiveOperationException {
    var best = Reach.NOBODY;
    if (handlers != null) {
      for (var handler : handlers) {
        best = isDenied(handler, line) ? best : best.or(ofHandler(handler, line));
      }
    }
    return best;
  }

  /** By its level, where {@code OFF} is higher than any, or by its filter. */
  private static boolean isDenied(Handler handler, LogRecord line) {
    var level = handler.getLevel();
    var filter = handler.getFilter();
    return (level != null && level.intValue() > line.getLevel().intValue())
        || (filter != null
            && KNOWN_FILTERS.contains(filter.getClass().getSimpleName())
            && !filter.isLoggable(line));
  }

  private static Reach ofHandler(Handler handler, LogRecord line)
      throws ReflectiveOperationException {
    for (var silent : SILENT) {
      if (Reflected.isA(handler, silent)) {
        // JBoss's handlers forward to nested ones.
        return Reflected.has(handler, "getHandlers", 0)
            ? best((Handler[]) Reflected.call(handler, "getHandlers"), line)
            : Reach.NOBODY;
      }
    }
    // The JDK's handlers, and every console, keep the stream that they were created with.
    if (Reflected.isA(handler, "ConsoleHandler")) {
      return Outlet.of(handler);
    } else if (handler.getClass().getModule() == Handler.class.getModule()) {
      return Outlet.of(handler) == Reach.NOBODY ? Reach.NOBODY : Reach.LOG;
    }
    return Reflected.has(handler, "getFile", 0)
        ? Outlet.ofFile(Reflected.call(handler, "getFile"))
        : Reach.LOG;
  }
}
