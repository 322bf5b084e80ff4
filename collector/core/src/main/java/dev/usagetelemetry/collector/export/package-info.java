/** Exports the figures as metrics for Prometheus. */
@NullMarked
package dev.usagetelemetry.collector.export;

import org.jspecify.annotations.NullMarked;
