package dev.usagetelemetry.collector;

import dev.usagetelemetry.collector.cli.BundledSchemas;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** The built-in products, read once: their schemas take longer to read than most tests to run. */
public final class BuiltInProducts {

  public static final Products BUILT_IN = read();

  private BuiltInProducts() {}

  private static Products read() {
    try {
      return Products.with(BundledSchemas.read(), List.of());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
