package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option for additional products. */
final class ProductOptions {

  @Option(
      names = "--schema",
      paramLabel = "FILE",
      description =
          "The JSON Schema of another product, in a file ID.json or given as ID=FILE. The agent's"
              + " command 'dictionary --format json-schema' writes it.")
  private List<Path> schemas = new ArrayList<>();

  /** The products that the agent knows, and those with a schema. */
  Products products() throws IOException {
    return Products.with(schemas);
  }

  /** The products with a schema. */
  List<String> ids() {
    return schemas.stream().map(Products::idOf).distinct().toList();
  }
}
