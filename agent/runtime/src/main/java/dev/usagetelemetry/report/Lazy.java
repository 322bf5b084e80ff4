package dev.usagetelemetry.report;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

final class Lazy<T> implements Supplier<T> {

  private final Supplier<T> factory;
  private @Nullable T made;

  Lazy(Supplier<T> factory) {
    this.factory = factory;
  }

  @Override
  public synchronized T get() {
    var ready = made;
    if (ready == null) {
      ready = factory.get();
      made = ready;
    }
    return ready;
  }
}
