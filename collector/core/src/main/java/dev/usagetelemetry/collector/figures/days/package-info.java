/**
 * The inputs of all figures: the stored days of a product, and the settings for what may be shown.
 */
@NullMarked
package dev.usagetelemetry.collector.figures.days;

import org.jspecify.annotations.NullMarked;
