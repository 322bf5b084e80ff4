/** Makes the notes that tell a reader which data is missing from a figure. */
@NullMarked
package dev.usagetelemetry.collector.figures.losses;

import org.jspecify.annotations.NullMarked;
