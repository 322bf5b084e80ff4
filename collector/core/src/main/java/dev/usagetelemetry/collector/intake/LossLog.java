package dev.usagetelemetry.collector.intake;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Counts one kind of loss, such as refused messages or dropped values, in {@code /metrics}, and
 * logs it at most once an hour for each product and reason.
 */
final class LossLog {
  private static final Duration LOG_INTERVAL = Duration.ofHours(1);

  private record Series(String product, String reason) {}

  private final MeterRegistry registry;
  private final String metric;
  private final Clock clock;
  private final Consumer<String> log;
  private final Map<Series, Instant> quietUntil = new HashMap<>();

  LossLog(MeterRegistry registry, String metric) {
    this(registry, metric, Clock.systemUTC(), LoggerFactory.getLogger(LossLog.class)::warn);
  }

  LossLog(MeterRegistry registry, String metric, Clock clock, Consumer<String> log) {
    this.registry = registry;
    this.metric = metric;
    this.clock = clock;
    this.log = log;
  }

  /** Registers a product's counters at 0, because Prometheus sees no increase in a new series. */
  void expect(String product, Enum<?>[] reasons) {
    for (var reason : reasons) {
      counter(series(product, reason)).increment(0);
    }
  }

  private static Series series(String product, Enum<?> reason) {
    return new Series(product, reason.name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  private Counter counter(Series series) {
    return registry.counter(metric, "product", series.product(), "reason", series.reason());
  }

  /**
   * Counts one loss, and logs {@code line} at most hourly for each product and reason.
   *
   * @param product must never be a sender's text, so that the number of series is bounded
   */
  void count(String product, Enum<?> reason, Supplier<String> line) {
    var series = series(product, reason);
    counter(series).increment();
    if (isDue(series)) {
      log.accept(
          "%s. This is logged once an hour; %s_total counts each"
              .formatted(line.get(), metric.replace('.', '_')));
    }
  }

  private synchronized boolean isDue(Series series) {
    var now = clock.instant();
    var until = quietUntil.getOrDefault(series, now);
    // The second condition keeps a clock that was set back from suppressing the log for over an
    // hour.
    if (now.isBefore(until) && !now.plus(LOG_INTERVAL).isBefore(until)) {
      return false;
    }
    quietUntil.put(series, now.plus(LOG_INTERVAL));
    return true;
  }
}
