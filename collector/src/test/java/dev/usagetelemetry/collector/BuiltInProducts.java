package dev.usagetelemetry.collector;

import dev.usagetelemetry.collector.cli.BundledSchemas;
import dev.usagetelemetry.collector.schema.NamedSchema;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** The built-in products, read once: their schemas take longer to read than most tests to run. */
public final class BuiltInProducts {

  public static final Products BUILT_IN = read();

  private BuiltInProducts() {}

  private static Products read() {
    try {
      return with(List.of());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the built-in products plus the products of these schema files. */
  public static Products with(List<Path> schemas) throws IOException {
    return Products.withNamed(
        BundledSchemas.read(), schemas.stream().map(NamedSchema::of).toList());
  }
}
