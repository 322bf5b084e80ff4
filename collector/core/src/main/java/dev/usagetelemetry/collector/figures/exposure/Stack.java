package dev.usagetelemetry.collector.figures.exposure;

import java.util.Map;

/**
 * The nodes of a product that have the same versions of it and of their components.
 *
 * @param versions by the id of the product or the component; empty if a message has none
 */
record Stack(Map<String, String> versions, Some all, Some shortLived) {

  /** Some nodes, and the installations that they add up to. */
  record Some(long nodes, double installations) {
    static final Some NONE = new Some(0, 0);

    Some plus(Some other) {
      return new Some(nodes + other.nodes, installations + other.installations);
    }
  }
}
