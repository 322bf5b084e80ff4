/** Generates a synthetic fleet of servers for trying out and testing a collector. */
@NullMarked
package dev.usagetelemetry.collector.fleet;

import org.jspecify.annotations.NullMarked;
