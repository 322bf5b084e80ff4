/** The figures for other programs: series of numbers, and metrics for Prometheus. */
@NullMarked
package dev.usagetelemetry.collector.export;

import org.jspecify.annotations.NullMarked;
