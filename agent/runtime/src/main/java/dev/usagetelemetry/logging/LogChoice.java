package dev.usagetelemetry.logging;

import dev.usagetelemetry.debug.SwallowedErrors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the log that gets one text, among the logging frameworks that one class loader sees. Only
 * one gets it, since most lead to the same appenders.
 *
 * <p>That is the first log that may show the text. A {@linkplain LogCall#isFallback fallback} comes
 * after all others. With a file, it comes before the JDK's console, which exists even if the server
 * never uses it.
 *
 * <p>This class sets the thread's context class loader, by which frameworks pick their context and
 * load plug-ins. The caller restores it.
 */
final class LogChoice {
  /** A log that may show the text, and where the text is expected to go. */
  private record Candidate(LogRoute route, LogCall call, Reach expected) {
    boolean isJdkConsole() {
      return route instanceof JulLogging && expected.isOnlyConsole();
    }

    boolean hasFile() {
      return expected.isShown() && !expected.isOnlyConsole();
    }
  }

  private final ServerClasses classes;
  private final List<LogRoute> routes;
  private final String text;
  private final SwallowedErrors swallowed;
  private final Map<Object, Long> discardsBefore = new HashMap<>(0);
  private final @Nullable Candidate chosen;
  private boolean isAnyLoggerOff;

  LogChoice(ServerClasses classes, List<LogRoute> order, String text, SwallowedErrors swallowed) {
    this.classes = classes;
    this.routes = new ArrayList<>(order);
    this.text = text;
    this.swallowed = swallowed;
    this.chosen = choose();
  }

  boolean hasMoreThanConsole() {
    return chosen != null && !chosen.expected().isOnlyConsole();
  }

  /** Returns whether this choice is better than another that has found a console at most. */
  boolean replaces(LogChoice other) {
    return other.chosen == null
        ? chosen != null || isAnyLoggerOff
        : chosen != null && chosen.expected().isShown() && !chosen.isJdkConsole();
  }

  /** Writes the text to the chosen log, or to the next best if that throws. */
  Reach write() {
    Thread.currentThread().setContextClassLoader(classes.loader());
    for (var log = chosen; log != null; log = choose()) {
      try {
        // Inspect again after writing: that flushes the text, and only then does a stream show a
        // failure, or a lazily created file exist.
        return write(log.call()) ? inspect(log.call(), true) : Reach.NOBODY;
      } catch (Throwable failure) {
        swallowed.note("logging", failure);
        routes.remove(log.route());
      }
    }
    return isAnyLoggerOff ? Reach.LOGGER_OFF : Reach.NOBODY;
  }

  private boolean write(LogCall call) throws ReflectiveOperationException {
    var isAdapter = KnownCode.isOneOf(call.logger(), KnownCode.ADAPTERS);
    return (isAdapter && JulLogging.writeBehind(call.logger(), text)) || call.write();
  }

  private @Nullable Candidate choose() {
    Thread.currentThread().setContextClassLoader(classes.loader());
    Candidate jdkConsole = null;
    Candidate fallback = null;
    for (var route : routes) {
      var log = candidate(route);
      if (log == null) {
        continue;
      }
      if (log.call().isFallback()) {
        fallback = fallback == null || (log.hasFile() && !fallback.hasFile()) ? log : fallback;
      } else if (log.isJdkConsole()) {
        jdkConsole = log;
      } else {
        // A profile may name the JDK's logging first.
        return jdkConsole == null ? log : jdkConsole;
      }
    }
    return jdkConsole == null || (fallback != null && fallback.hasFile()) ? fallback : jdkConsole;
  }

  private @Nullable Candidate candidate(LogRoute route) {
    try {
      var call = route.line(classes, text);
      if (call == null || !call.isEnabled()) {
        isAnyLoggerOff |= call != null;
        return null;
      }
      var expected = inspect(call, false);
      return expected == Reach.NOBODY ? null : new Candidate(route, call, expected);
    } catch (Throwable unsupported) {
      // The framework is of an unknown version, half shut down, or throws. Another may work.
      swallowed.note("logging", unsupported);
      return null;
    }
  }

  private Reach inspect(LogCall call, boolean isWritten) {
    return new LogInspector(classes, text, isWritten, discardsBefore).of(call);
  }
}
