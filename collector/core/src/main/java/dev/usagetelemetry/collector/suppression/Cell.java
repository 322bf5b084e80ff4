package dev.usagetelemetry.collector.suppression;

/**
 * One of the groups that some nodes fall into.
 *
 * @param label what they have in common
 */
record Cell(String label, Headcount members) {

  long nodes() {
    return members.count();
  }
}
