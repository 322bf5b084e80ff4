package dev.usagetelemetry.collector.fleet;

import dev.usagetelemetry.collector.schema.Product;

/**
 * One report of a synthetic node.
 *
 * @param day the epoch day of the report
 * @param started the epoch day on which the node's process started
 * @param uptime the uptime of the process, in seconds
 */
public record Report(SyntheticNode node, long day, long started, long uptime) {

  public Product product() {
    return node.of().product();
  }

  /**
   * Returns the seconds that this report's usage counters cover: the uptime, but at most 24 hours.
   */
  long countedFor() {
    return Math.min(uptime, 24 * 60 * 60);
  }

  public String message() {
    return new SyntheticMessage(this).text();
  }
}
