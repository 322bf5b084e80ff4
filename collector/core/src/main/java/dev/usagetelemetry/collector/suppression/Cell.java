package dev.usagetelemetry.collector.suppression;

/**
 * One group of nodes in a chart, such as the nodes with one version.
 *
 * @param label the value that the nodes have in common
 */
record Cell(String label, Headcount members) {

  long nodes() {
    return members.count();
  }
}
