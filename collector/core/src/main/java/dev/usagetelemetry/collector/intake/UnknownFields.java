package dev.usagetelemetry.collector.intake;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Counts the fields that no schema has, by name and only in memory. Anybody can make up names, so
 * it keeps a hundred and counts all further ones as "other".
 */
public final class UnknownFields {

  private static final int MOST = 100;
  private static final String WORD = "[a-z0-9-]+(\\.[A-Za-z][A-Za-z0-9]{0,39})+";

  private final MeterRegistry registry;
  private final ConcurrentHashMap<String, Boolean> names = new ConcurrentHashMap<>();

  public UnknownFields(MeterRegistry registry) {
    this.registry = registry;
  }

  /**
   * Counts a dropped field.
   *
   * @param name with its product and section
   */
  void countDropped(String name) {
    var told = name.matches(WORD) && isAmongTheFirst(name) ? name : "other";
    registry.counter("telemetry.fields.dropped", "field", told).increment();
  }

  private boolean isAmongTheFirst(String name) {
    return names.containsKey(name)
        || (names.size() < MOST && names.putIfAbsent(name, true) == null);
  }
}
