package dev.usagetelemetry.count;

import dev.usagetelemetry.instrument.Privileged;
import dev.usagetelemetry.reflect.Proxies;
import java.security.PrivilegedAction;
import java.util.concurrent.atomic.LongAdder;

/**
 * Caches the counter for each class, for a hook that counts calls by the class of a value, without
 * keeping any class alive. A generated proxy class that the profile does not list counts as its
 * superclass.
 */
final class ClassAdders extends ClassValue<LongAdder> {

  private final UseCounter counter;

  ClassAdders(UseCounter counter) {
    this.counter = counter;
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // Adders are compared by identity on purpose.
  protected LongAdder computeValue(Class<?> type) {
    var adder = counter.of(type.getName());
    var parent = type.getSuperclass();
    return adder == counter.unlisted() && parent != null && looksGenerated(type)
        ? get(parent)
        : adder;
  }

  private static boolean looksGenerated(Class<?> type) {
    return Privileged.run((PrivilegedAction<Boolean>) () -> Proxies.looksGenerated(type));
  }
}
