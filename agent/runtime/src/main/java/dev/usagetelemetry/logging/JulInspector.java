package dev.usagetelemetry.logging;

import dev.usagetelemetry.reflect.Reflected;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.ErrorManager;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.jspecify.annotations.Nullable;

/**
 * Follows a log record through the handlers of {@code java.util.logging} or of a replacement log
 * manager, including those of parent loggers, to find out whether a person can read it.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class JulInspector {

  /**
   * Deterministic filters without side effects, which the agent can safely call with a trial
   * record.
   */
  private static final List<String> KNOWN_FILTERS =
      List.of(
          "org.jboss.logmanager.filters.AcceptAllFilter",
          "org.jboss.logmanager.filters.DenyAllFilter",
          "org.jboss.logmanager.filters.LevelFilter",
          "org.jboss.logmanager.filters.LevelRangeFilter",
          "org.jboss.logmanager.filters.RegexFilter",
          "io.quarkus.runtime.logging.LogCleanupFilter",
          "org.keycloak.quarkus.runtime.logging.KeycloakLogFilter",
          "org.keycloak.quarkus.runtime.logging.KeycloakLogFilter$KeycloakConsoleLogFilter",
          "org.keycloak.quarkus.runtime.logging.KeycloakLogFilter$KeycloakFileLogFilter");

  private static final List<String> FORWARDING =
      List.of(
          "org.jboss.logmanager.handlers.AsyncHandler",
          "org.jboss.logmanager.handlers.DelayedHandler",
          "io.quarkus.bootstrap.logging.QuarkusDelayedHandler");

  private final LogRecord record;
  private final LogInspector bridges;

  private JulInspector(LogRecord record, LogInspector bridges) {
    this.record = record;
    this.bridges = bridges;
  }

  /**
   * Returns whether and where a person can read a text that this {@code java.util.logging} logger
   * gets at INFO. It is an {@code Object}, since the caller must load without that module.
   */
  static Reach of(Object logger, String text, LogInspector bridges)
      throws ReflectiveOperationException {
    var first = (Logger) logger;
    return new JulInspector(JulLine.of(first, text).record(), bridges).of(first);
  }

  private Reach of(Logger first) throws ReflectiveOperationException {
    if (!first.isLoggable(Level.INFO)) {
      return Reach.NOBODY;
    }
    // The JDK applies only the first logger's filter, but other log managers apply the parents'
    // filters too.
    var asksParents = first.getClass() != Logger.class;
    var filters = Reach.UNHINDERED;
    for (var at = first; at != null; at = asksParents ? at.getParent() : null) {
      var ofFilter = ofFilter(at.getFilter());
      filters = filters.and(at == first ? ofFilter : ofFilter.or(Reach.UNKNOWN));
    }
    var best = Reach.NOBODY;
    for (var at = first; at != null; at = at.getUseParentHandlers() ? at.getParent() : null) {
      best = best.beside(best(at.getHandlers(), false));
    }
    return filters.and(best);
  }

  private Reach ofFilter(@Nullable Filter filter) throws ReflectiveOperationException {
    if (filter == null) {
      return Reach.UNHINDERED;
    } else if (filter.getClass().getName().equals("org.jboss.logmanager.filters.AllFilter")) {
      var all = Reach.UNHINDERED;
      for (var each : (Filter[]) Reflected.field(filter, "filters")) {
        all = all.and(ofFilter(each));
      }
      return all;
    } else if (!KnownCode.isOneOf(filter, KNOWN_FILTERS)) {
      return Reach.UNKNOWN;
    }
    return filter.isLoggable(record) ? Reach.UNHINDERED : Reach.NOBODY;
  }

  /**
   * Returns whether and where a person can read the record through any of these handlers.
   *
   * @param isQueued whether they are behind a queue that does not flush them
   */
  private Reach best(Handler @Nullable [] handlers, boolean isQueued) {
    if (handlers == null) {
      return Reach.NOBODY;
    }
    var best = Reach.NOBODY;
    for (var handler : handlers) {
      try {
        if (accepts(handler)) {
          best = best.beside(ofFilter(handler.getFilter()).and(ofHandler(handler, isQueued)));
        }
      } catch (ReflectiveOperationException | RuntimeException | LinkageError unknownLayout) {
        best = best.beside(Reach.UNKNOWN);
      }
    }
    return best;
  }

  private boolean accepts(Handler handler) throws ReflectiveOperationException {
    var level = handler.getLevel();
    return (level == null || level.intValue() <= record.getLevel().intValue())
        && (!KnownCode.isA(handler, "org.jboss.logmanager.ExtHandler")
            || Reflected.isTrue(handler, "isEnabled"));
  }

  private Reach ofHandler(Handler handler, boolean isQueued) throws ReflectiveOperationException {
    if (!KnownCode.writesAsItsFramework(handler)) {
      return formatted(handler, ServerHandlers.of(handler, record.getMessage()));
    } else if (KnownCode.isA(handler, "org.slf4j.bridge.SLF4JBridgeHandler")) {
      return bridges.behind(handler, new Slf4jLogging(""));
    } else if (KnownCode.isA(handler, "org.apache.logging.log4j.jul.Log4jBridgeHandler")) {
      return bridges.behind(handler, new Log4j2Logging());
    } else if (KnownCode.isOneOf(handler, FORWARDING)) {
      var neverFlushes = KnownCode.isA(handler, ".AsyncHandler") && isBuffered(handler);
      return best((Handler[]) Reflected.call(handler, "getHandlers"), isQueued || neverFlushes);
    } else if (KnownCode.isA(handler, "java.util.logging.MemoryHandler")) {
      return Reach.NOBODY;
    }
    var hasQueue = isQueued || KnownCode.isA(handler, "org.apache.juli.AsyncFileHandler");
    var isFlushed = !isBuffered(handler) || (!hasQueue && flush(handler));
    var stream =
        handler.getFormatter() == null ? Reach.UNKNOWN : StreamInspector.of(handler, isFlushed);
    // Tomcat's FileHandler opens its file only for the first record, so a missing stream proves
    // nothing.
    var isLazy = KnownCode.isA(handler, "org.apache.juli.FileHandler");
    return formatted(handler, isLazy ? stream.or(Reach.UNKNOWN) : stream);
  }

  /** Returns whether a handler leaves records in a buffer until somebody flushes it. */
  private static boolean isBuffered(Handler handler) throws ReflectiveOperationException {
    if (KnownCode.isA(handler, "org.jboss.logmanager.ExtHandler")) {
      return !Reflected.isTrue(handler, "isAutoFlush");
    } else if (KnownCode.isA(handler, "org.apache.juli.FileHandler")) {
      return (int) Reflected.field(handler, "bufferSize") >= 0;
    }
    // The subclasses that flush each record do so by overriding publish.
    return handler.getClass().getMethod("publish", LogRecord.class).getDeclaringClass()
        == StreamHandler.class;
  }

  /**
   * Flushes a handler, which takes its own lock, and returns whether it has never failed. A handler
   * tells only its error manager of a failure. Those of the JDK and of JBoss remember the first.
   */
  private static boolean flush(Handler handler) throws ReflectiveOperationException {
    handler.flush();
    var errors = handler.getErrorManager();
    if (errors.getClass() == ErrorManager.class) {
      return Boolean.FALSE.equals(Reflected.field(errors, "reported"));
    }
    // JBoss LogManager 2 sets a flag at the first failure, and LogManager 3 clears a delegate.
    return Reflected.fieldOrNull(errors, "called") instanceof AtomicBoolean called
        ? !called.get()
        : KnownCode.isA(errors, "org.jboss.logmanager.errormanager.OnlyOnceErrorManager")
            && Reflected.fieldOrNull(errors, "delegate") != null;
  }

  /**
   * Returns {@code stream} (where the handler's output can be read), lowered to {@code UNKNOWN} if
   * its formatter loses part of the text.
   */
  private Reach formatted(Handler handler, Reach stream) {
    var formatter = handler.getFormatter();
    if (formatter == null || stream == Reach.NOBODY || stream == Reach.UNKNOWN) {
      return stream;
    }
    // Format under the handler's lock, as the handler itself does: a formatter need not be
    // thread-safe.
    synchronized (handler) {
      return stream.and(FormattedText.holds(formatter.format(record), record.getMessage()));
    }
  }
}
