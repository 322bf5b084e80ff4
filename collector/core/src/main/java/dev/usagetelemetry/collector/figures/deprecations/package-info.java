/** Computes who still uses deprecated features, for the page's section "Can we remove it?". */
@NullMarked
package dev.usagetelemetry.collector.figures.deprecations;

import org.jspecify.annotations.NullMarked;
