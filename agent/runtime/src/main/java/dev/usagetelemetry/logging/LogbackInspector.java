package dev.usagetelemetry.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.reflect.Reflected;
import java.util.List;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Finds out whether a person can read a text that is logged through Logback. */
final class LogbackInspector extends AppenderInspector {

  /**
   * Deterministic filters without side effects, which the agent can safely call with a trial event.
   */
  private static final List<String> KNOWN_FILTERS =
      List.of(
          "ch.qos.logback.classic.filter.ThresholdFilter",
          "ch.qos.logback.classic.filter.LevelFilter");

  /**
   * Turbo filters that never look at the text, so that {@code isInfoEnabled} already reflects their
   * decision.
   */
  private static final List<String> KNOWN_TURBO_FILTERS =
      List.of(
          "ch.qos.logback.classic.turbo.DynamicThresholdFilter",
          "ch.qos.logback.classic.turbo.MarkerFilter",
          "ch.qos.logback.classic.turbo.MDCFilter",
          "ch.qos.logback.classic.turbo.ReconfigureOnChangeFilter",
          "io.micrometer.core.instrument.binder.logging.MetricsTurboFilter");

  private final String text;
  private final Object event;

  LogbackInspector(Object logger, String text) throws ReflectiveOperationException {
    super(logger, "isAdditive", "iteratorForAppenders");
    this.text = text;
    var type = logger.getClass();
    var events = type.getName().replace("classic.Logger", "classic.spi.LoggingEvent");
    var level = type.getMethod("getEffectiveLevel").getReturnType();
    var info = level.getField("INFO").get(null);
    this.event =
        Class.forName(events, false, type.getClassLoader())
            .getConstructor(
                String.class, type, level, String.class, Throwable.class, Object[].class)
            .newInstance(type.getName(), logger, info, "{}", null, new Object[] {text});
  }

  @Override
  Reach ofLogger(Object logger) throws ReflectiveOperationException {
    for (var filter :
        (List<?>) Reflected.get(Reflected.get(logger, "getLoggerContext"), "getTurboFilterList")) {
      if (!KnownCode.isOneOf(filter, KNOWN_TURBO_FILTERS)) {
        return Reach.UNKNOWN;
      }
    }
    return Reflected.isTrue(logger, "isInfoEnabled") ? Reach.UNHINDERED : Reach.NOBODY;
  }

  @Override
  Reach ofFilters(Object appender) throws ReflectiveOperationException {
    if (!Reflected.isTrue(appender, "isStarted")) {
      return Reach.NOBODY;
    }
    for (var filter : (List<?>) Reflected.get(appender, "getCopyOfAttachedFiltersList")) {
      if (!KnownCode.isOneOf(filter, KNOWN_FILTERS)) {
        return Reach.UNKNOWN;
      }
      var decision = String.valueOf(Reflected.call(filter, "decide", event));
      if (!decision.equals("NEUTRAL")) {
        return decision.equals("DENY") ? Reach.NOBODY : Reach.UNHINDERED;
      }
    }
    return Reach.UNHINDERED;
  }

  @Override
  Reach ofOutput(Object appender) throws ReflectiveOperationException {
    if (KnownCode.isA(appender, "ch.qos.logback.core.AsyncAppenderBase")) {
      return hasRoom(appender) ? ofQueue(appender) : Reach.NOBODY;
    } else if (KnownCode.isA(appender, "ch.qos.logback.core.sift.SiftingAppenderBase")) {
      return ofSifting(appender);
    } else if (KnownCode.isA(appender, "ch.qos.logback.core.OutputStreamAppender")) {
      var encoder = Reflected.get(appender, "getEncoder");
      var stream = Reflected.call(appender, "getOutputStream");
      var isFlushed =
          stream != null
              && !isRecovering(stream)
              && (!isBuffered(appender, encoder) || tryFlush(appender));
      return StreamInspector.of(appender, isFlushed)
          .and(FormattedText.holds(encoded(encoder), text));
    }
    return Reach.UNKNOWN;
  }

  /** The console's stream flushes by itself. Before Logback 1.2, the encoder has the setting. */
  private static boolean isBuffered(Object appender, Object encoder)
      throws ReflectiveOperationException {
    return !KnownCode.isA(appender, "ch.qos.logback.core.ConsoleAppender")
        && (Boolean.FALSE.equals(Reflected.fieldOrNull(appender, "immediateFlush"))
            || Boolean.FALSE.equals(Reflected.fieldOrNull(encoder, "immediateFlush")));
  }

  @Override
  boolean flush(Object appender) throws ReflectiveOperationException {
    // Logback has renamed this field within the versions 1.3 and 1.4.
    var renamed = Reflected.fieldOrNull(appender, "streamWriteLock");
    var lock = (Lock) (renamed == null ? Reflected.field(appender, "lock") : renamed);
    lock.lock();
    try {
      var stream = Reflected.get(appender, "getOutputStream");
      Reflected.call(stream, "flush");
      return !isRecovering(stream);
    } finally {
      lock.unlock();
    }
  }

  /** Logback's file stream hides a failure, and drops all events until it has recovered. */
  private static boolean isRecovering(Object stream) throws ReflectiveOperationException {
    return Reflected.fieldOrNull(stream, "recoveryCoordinator") != null;
  }

  private byte @Nullable [] encoded(Object encoder) throws ReflectiveOperationException {
    try {
      return (byte[]) Reflected.call(encoder, "encode", event);
    } catch (NoSuchMethodException beforeLogback12) {
      // Before Logback 1.2 an encoder writes to its stream itself, so only its layout can format a
      // trial event.
      var line = Reflected.call(Reflected.get(encoder, "getLayout"), "doLayout", event);
      return String.valueOf(line).getBytes(UTF_8);
    }
  }

  /**
   * Returns whether an asynchronous appender's queue would accept the event. A queue that is nearly
   * full discards events at INFO.
   */
  private static boolean hasRoom(Object queue) throws ReflectiveOperationException {
    var room = (int) Reflected.get(queue, "getRemainingCapacity");
    return room >= (int) Reflected.get(queue, "getDiscardingThreshold")
        && (room > 0 || !Reflected.isTrue(queue, "isNeverBlock"));
  }

  /**
   * Returns whether and where a person can read the event behind a {@code SiftingAppender}, which
   * picks a nested appender by a key; {@code UNKNOWN} if that appender does not exist yet, or the
   * server's own code computes the key.
   */
  private Reach ofSifting(Object sifting) throws ReflectiveOperationException {
    var discriminator = Reflected.get(sifting, "getDiscriminator");
    if (!KnownCode.isOfAFramework(discriminator.getClass())) {
      return Reach.UNKNOWN;
    }
    var key = Reflected.call(discriminator, "getDiscriminatingValue", event);
    var appender = Reflected.call(Reflected.get(sifting, "getAppenderTracker"), "find", key);
    return appender == null ? Reach.UNKNOWN : ofAppender(appender);
  }
}
