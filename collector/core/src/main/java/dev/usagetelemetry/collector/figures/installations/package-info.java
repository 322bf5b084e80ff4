/** Computes the charts and headlines of how many nodes and installations there are. */
@NullMarked
package dev.usagetelemetry.collector.figures.installations;

import org.jspecify.annotations.NullMarked;
