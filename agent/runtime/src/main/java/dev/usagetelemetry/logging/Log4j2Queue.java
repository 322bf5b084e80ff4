package dev.usagetelemetry.logging;

import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.reflect.Reflected;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Waits until a queue of Log4j 2 has passed a text on to its appenders, so that they can be
 * flushed. Log4j flushes only the appenders of a batch's last event, which may be another log's.
 *
 * <p>A private field that this version of Log4j lacks makes a method throw, and the text then
 * counts as not shown.
 */
final class Log4j2Queue {

  private static final Duration TIMEOUT = AgentThread.timeoutOfSeconds(3);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  private final long deadline = System.nanoTime() + TIMEOUT.toNanos();
  private final LogInspector inspector;

  Log4j2Queue(LogInspector inspector) {
    this.inspector = inspector;
  }

  /** Waits for a logger or a logger's configuration, if it is asynchronous. */
  Reach ofLogger(Object logger) throws ReflectiveOperationException {
    var isLogger = KnownCode.isA(logger, ".AsyncLogger");
    if (!isLogger && !KnownCode.isA(logger, ".AsyncLoggerConfig")) {
      return Reach.UNHINDERED;
    }
    var name = isLogger ? "loggerDisruptor" : "delegate";
    if (!inspector.isWritten) {
      return noteDiscards(Reflected.fieldOrNull(logger, name));
    }
    var queue = Reflected.field(logger, name);
    var ring = Reflected.get(Reflected.field(queue, "disruptor"), "getRingBuffer");
    var last = (long) Reflected.get(ring, "getCursor");
    while ((long) Reflected.get(ring, "getMinimumGatingSequence") < last) {
      if (!pause()) {
        return Reach.UNKNOWN;
      }
    }
    return ofPolicy(queue);
  }

  /** Waits until the events that an {@code AsyncAppender} has now have left its queue. */
  Reach ofAppender(Object appender) throws ReflectiveOperationException {
    if (!inspector.isWritten) {
      return noteDiscards(appender);
    }
    var queue = (Collection<?>) Reflected.field(appender, "queue");
    var events = queue.toArray();
    do {
      // Also pause for an empty queue, whose last event may still be on its way.
      if (!pause()) {
        return Reach.UNKNOWN;
      }
    } while (events.length > 0 && has(queue, events[events.length - 1]));
    return ofPolicy(appender);
  }

  @SuppressWarnings("ReferenceEquality") // Two events with the same text are equal.
  private static boolean has(Collection<?> queue, Object event) {
    for (var each : queue.toArray()) {
      if (each == event) {
        return true;
      }
    }
    return false;
  }

  /** Notes how many events a queue has dropped before the text is written. */
  private Reach noteDiscards(@Nullable Object queue) throws ReflectiveOperationException {
    var policy = queue == null ? null : Reflected.fieldOrNull(queue, "asyncQueueFullPolicy");
    if (policy != null && Reflected.fieldOrNull(policy, "discardCount") instanceof Number count) {
      inspector.discardsBefore.put(policy, count.longValue());
    }
    return Reach.UNHINDERED;
  }

  /** Returns {@code UNKNOWN} if the queue may have dropped the text because it was full. */
  private Reach ofPolicy(Object queue) throws ReflectiveOperationException {
    var policy = Reflected.field(queue, "asyncQueueFullPolicy");
    var keepsAll =
        KnownCode.isA(policy, ".DiscardingAsyncQueueFullPolicy")
            ? ((Number) Reflected.field(policy, "discardCount")).longValue()
                == inspector.discardsBefore.getOrDefault(policy, 0L)
            : policy.getClass().getName().endsWith(".DefaultAsyncQueueFullPolicy");
    return keepsAll ? Reach.UNHINDERED : Reach.UNKNOWN;
  }

  /** Pauses, and returns false once the time is up. */
  private boolean pause() {
    LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    return System.nanoTime() - deadline < 0;
  }
}
