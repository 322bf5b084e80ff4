/** Estimates how many installations there were in a span of days. */
@NullMarked
package dev.usagetelemetry.collector.estimate;

import org.jspecify.annotations.NullMarked;
