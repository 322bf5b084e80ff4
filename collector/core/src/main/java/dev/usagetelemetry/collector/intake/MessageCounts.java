package dev.usagetelemetry.collector.intake;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/** Counts the stored messages of each product for {@code /metrics}. */
final class MessageCounts {

  private final MeterRegistry registry;

  /**
   * The total under the metric name that release 1.0.0-rc.1 used, which users' alerts may still
   * need.
   */
  private final Counter formerName;

  MessageCounts(MeterRegistry registry) {
    this.registry = registry;
    this.formerName =
        Counter.builder("camel.exchanges.succeeded")
            .tags("camelContext", "collector", "eventType", "route")
            .tags("kind", "CamelRoute", "routeId", "intake")
            .register(registry);
  }

  /** Registers a product's counter at 0, so that Prometheus sees its first increase. */
  void expect(String product) {
    registry.counter("telemetry.messages", "product", product).increment(0);
  }

  void count(String product) {
    registry.counter("telemetry.messages", "product", product).increment();
    formerName.increment();
  }
}
