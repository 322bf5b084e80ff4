package dev.usagetelemetry.collector.intake;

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
 * Counts a kind of loss in {@code /metrics}, and logs it at most once an hour for each product and
 * reason.
 */
final class LossLog {
  private static final Duration BETWEEN = Duration.ofHours(1);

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

  /**
   * Counts one.
   *
   * @param product never a sender's text, so that the number of series is bounded
   */
  void count(String product, Enum<?> reason, Supplier<String> line) {
    var series = new Series(product, reason.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    registry.counter(metric, "product", series.product(), "reason", series.reason()).increment();
    if (isDue(series)) {
      log.accept(
          "%s. This is logged once an hour; %s_total counts each"
              .formatted(line.get(), metric.replace('.', '_')));
    }
  }

  private synchronized boolean isDue(Series series) {
    var now = clock.instant();
    if (now.isBefore(quietUntil.getOrDefault(series, now))) {
      return false;
    }
    quietUntil.put(series, now.plus(BETWEEN));
    return true;
  }
}
