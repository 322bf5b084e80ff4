/** What every question reads: the stored days of a product, and the rules for showing them. */
@NullMarked
package dev.usagetelemetry.collector.figures.days;

import org.jspecify.annotations.NullMarked;
