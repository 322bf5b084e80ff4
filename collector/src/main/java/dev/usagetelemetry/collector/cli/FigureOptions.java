package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** How much the figures tell. */
final class FigureOptions {

  private static final int MOST_CROSSED = 10;

  @Mixin private ReleaseOptions releases;

  @Option(
      names = "--min-group",
      paramLabel = "N",
      defaultValue = "20",
      converter = Bounds.Count.class,
      description =
          "The smallest group of nodes that the page shows (${DEFAULT-VALUE}). Use 1 for your own fleet.")
  private int minGroup;

  @Option(
      names = "--cross",
      split = ",",
      paramLabel = "FIELD",
      description =
          "Up to ten fields, such as configuration.insecure, to show by version, size, environment"
              + " and Java version.")
  private List<String> crossed = List.of();

  @Option(
      names = "--with-tests",
      description = "Keeps test installations, which ran for less than a day, in the shares.")
  private boolean withTests;

  PublicationPolicy policy(Products products) throws IOException {
    if (crossed.size() > MOST_CROSSED) {
      throw new IllegalArgumentException("--cross takes up to %d fields".formatted(MOST_CROSSED));
    }
    for (var field : crossed) {
      if (products.all().stream()
          .flatMap(product -> product.fields().stream())
          .noneMatch(known -> known.column().equals(field))) {
        throw new IllegalArgumentException("--cross: no product has a field " + field);
      }
    }
    var lists = releases.read(products);
    return new PublicationPolicy(
        new Threshold(minGroup), lists.versions(), lists.advisories(), crossed, withTests);
  }
}
