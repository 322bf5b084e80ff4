package dev.usagetelemetry.collector.figures.exposure;

import dev.usagetelemetry.collector.suppression.Partition;
import dev.usagetelemetry.collector.suppression.Proportion;

/** The nodes of a product by their answer to a question, each once, and rounded. */
public record Shares(Proportion yes, Proportion no, Proportion unknown) {

  /** From a partition in this order. */
  static Shares of(Partition nodes) {
    return new Shares(nodes.get(0), nodes.get(1), nodes.get(2));
  }
}
