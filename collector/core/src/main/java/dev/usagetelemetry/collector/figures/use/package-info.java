/** Computes which features the installations use, and how often. */
@NullMarked
package dev.usagetelemetry.collector.figures.use;

import org.jspecify.annotations.NullMarked;
