package dev.usagetelemetry.collector.intake;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the values that were dropped because no schema allows them. Senders can invent field
 * names, so only the first 100 well-formed names get their own metric series, and the rest count as
 * "other".
 */
public final class UnknownFields {

  private static final int MAX_NAMES = 100;
  private static final String WORD = "[a-z0-9-]+(\\.[A-Za-z][A-Za-z0-9]{0,39})+";

  private final MeterRegistry registry;
  private final LossLog losses;
  private final ConcurrentHashMap<String, Boolean> names = new ConcurrentHashMap<>();

  public UnknownFields(MeterRegistry registry) {
    this.registry = registry;
    this.losses = new LossLog(registry, "telemetry.values.dropped");
  }

  void expect(String product) {
    losses.expect(product, Dropped.Reason.values());
  }

  void count(String product, Dropped dropped) {
    losses.count(product, dropped.reason(), () -> line(product, dropped));
    var name = product + "." + dropped.field();
    var tag = name.matches(WORD) && isAmongTheFirst(name) ? name : "other";
    registry.counter("telemetry.fields.dropped", "field", tag).increment();
  }

  private static String line(String product, Dropped dropped) {
    var what =
        switch (dropped.reason()) {
          case UNKNOWN_FIELD -> "a field";
          case UNKNOWN_TOKEN -> "a token of " + dropped.field();
          case UNKNOWN_VALUE -> "a value of " + dropped.field();
        };
    return "A message of %s has lost %s that no schema lists. Give the schema of its release with --schema, or update the collector for a built-in product"
        .formatted(product, what);
  }

  private boolean isAmongTheFirst(String name) {
    return names.containsKey(name)
        || (names.size() < MAX_NAMES && names.putIfAbsent(name, true) == null);
  }
}
