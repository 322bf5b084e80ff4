package dev.usagetelemetry.count;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.model.Hook;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The usage counters and peak counters of one profile in this JVM, by name. */
public final class Counters {

  private final Map<String, UseCounter> uses = new ConcurrentHashMap<>();
  private final Map<String, PeakCounter> peaks = new ConcurrentHashMap<>();

  /** When the current counting period began, in nanoseconds since the server's first start. */
  private long periodBegan;

  /**
   * Returns the counter that this hook adds to, and creates it if needed. Uses no lambda, since
   * that would slow down the server's start.
   */
  UseCounter usesOf(Hook hook) {
    if (!uses.containsKey(hook.slot())) {
      uses.putIfAbsent(hook.slot(), new UseCounter(hook.texts()));
    }
    return requireNonNull(uses.get(hook.slot()));
  }

  PeakCounter peakOf(Hook hook) {
    if (!peaks.containsKey(hook.slot())) {
      peaks.putIfAbsent(hook.slot(), new PeakCounter());
    }
    return requireNonNull(peaks.get(hook.slot()));
  }

  /**
   * Returns what a hook has counted, or the peak that it has seen, in the current counting period.
   *
   * @param endsPeriod whether a new period begins after this reading
   */
  Counted read(Hook hook, boolean endsPeriod) {
    return hook.countsUses()
        ? usesOf(hook).read(endsPeriod)
        : new Counted(Map.of(), peakOf(hook).read(endsPeriod));
  }

  /**
   * Returns the length of the current counting period, and starts a new period if {@code
   * endsPeriod}.
   *
   * @param now in nanoseconds since the server's first start
   */
  synchronized Duration period(long now, boolean endsPeriod) {
    var length = Duration.ofNanos(now - periodBegan);
    periodBegan = endsPeriod ? now : periodBegan;
    return length;
  }
}
