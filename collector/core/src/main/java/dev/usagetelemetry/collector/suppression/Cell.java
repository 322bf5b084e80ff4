package dev.usagetelemetry.collector.suppression;

/**
 * One of the groups that the nodes of a day fall into.
 *
 * @param label what they have in common
 */
record Cell(String label, long nodes) {}
