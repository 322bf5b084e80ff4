/** Computes the headlines and charts of each product from its stored days. */
@NullMarked
package dev.usagetelemetry.collector.figures;

import org.jspecify.annotations.NullMarked;
