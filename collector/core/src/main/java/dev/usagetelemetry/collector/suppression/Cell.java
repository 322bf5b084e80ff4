package dev.usagetelemetry.collector.suppression;

/** One group of nodes in a chart, such as the nodes with one version. */
record Cell(String label, Headcount members) {

  long nodes() {
    return members.count();
  }
}
