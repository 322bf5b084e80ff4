package dev.usagetelemetry.capture;

import dev.usagetelemetry.instrument.Privileged;
import java.security.PrivilegedAction;
import java.util.concurrent.atomic.LongAdder;

/**
 * Finds the adder for the name of a class, once for each class, and keeps no class alive. A proxy
 * counts as the class that it extends; any other subclass counts under its own name or not at all.
 */
final class ClassAdders extends ClassValue<LongAdder> {

  private final UseCounter counter;

  ClassAdders(UseCounter counter) {
    this.counter = counter;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // adders have no other equality
  protected LongAdder computeValue(Class<?> type) {
    var adder = counter.of(type.getName());
    var parent = type.getSuperclass();
    return adder == counter.unlisted() && parent != null && looksGenerated(type)
        ? get(parent)
        : adder;
  }

  private static boolean looksGenerated(Class<?> type) {
    return Privileged.run((PrivilegedAction<Boolean>) () -> StandIns.looksGenerated(type));
  }
}
