/** Computes what runs in the whole fleet, across all products. */
@NullMarked
package dev.usagetelemetry.collector.figures.inventory;

import org.jspecify.annotations.NullMarked;
