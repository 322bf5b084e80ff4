package dev.usagetelemetry.collector.fleet;

import dev.usagetelemetry.collector.schema.Product;

/**
 * A report of a synthetic node.
 *
 * @param day counted from 1970
 * @param started the day on which the node's process has started
 * @param uptime of the process, in seconds
 */
public record Report(SyntheticNode node, long day, long started, long uptime) {

  /** The product that it is about. */
  public Product product() {
    return node.of().product();
  }

  /** The seconds that its uses cover: since the start, or since the report of the day before. */
  long countedFor() {
    return Math.min(uptime, 24 * 60 * 60);
  }

  /** The message, as the agent would send it. */
  public String message() {
    return new SyntheticMessage(this).text();
  }
}
