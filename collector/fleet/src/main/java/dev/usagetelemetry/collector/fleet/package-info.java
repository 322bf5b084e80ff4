/** Synthetic nodes to try a collector with. */
@NullMarked
package dev.usagetelemetry.collector.fleet;

import org.jspecify.annotations.NullMarked;
