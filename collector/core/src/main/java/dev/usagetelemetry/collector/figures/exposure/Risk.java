package dev.usagetelemetry.collector.figures.exposure;

import dev.usagetelemetry.collector.suppression.Partition;

/**
 * The nodes of a product by their answer to a question, each once, and rounded.
 *
 * @param nodes those with a yes, those without an answer, and those with a no, in this order
 */
public record Risk(Partition nodes) {

  /** The places of the groups. One node with a yes decides, and a no needs all nodes. */
  public static final int YES = 0;

  public static final int UNKNOWN = 1;
  public static final int NO = 2;
}
