/** Says beside a figure what is missing from it. */
@NullMarked
package dev.usagetelemetry.collector.figures.losses;

import org.jspecify.annotations.NullMarked;
