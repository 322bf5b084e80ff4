package dev.usagetelemetry.collector.intake;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;

/** Counts the stored messages of each product for {@code /metrics}. */
final class MessageCounts {

  private final MeterRegistry registry;

  /** The same count under the name of 1.0.0-rc.1, which alerts may use. */
  private final Counter formerName;

  MessageCounts(MeterRegistry registry) {
    this.registry = registry;
    this.formerName =
        Counter.builder("camel.exchanges.succeeded")
            .tags("camelContext", "collector", "eventType", "route")
            .tags("kind", "CamelRoute", "routeId", "intake")
            .register(registry);
  }

  /** Lets the counter of a product begin at 0. */
  void expect(String product) {
    registry.counter("telemetry.messages", "product", product).increment(0);
  }

  /** Counts a message of a known product. */
  void count(String product) {
    registry.counter("telemetry.messages", "product", product).increment();
    formerName.increment();
  }
}
