package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.schema.Products;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * The option {@code --products}, which limits a collector to some products, such as a vendor's own.
 */
final class ProductChoice {

  @Option(
      names = "--products",
      split = ",",
      paramLabel = "ID",
      description = "Only these products. Messages of others are refused, and not shown.")
  private List<String> ids = List.of();

  Products of(Products known) {
    return ids.isEmpty() ? known : known.only(ids);
  }
}
