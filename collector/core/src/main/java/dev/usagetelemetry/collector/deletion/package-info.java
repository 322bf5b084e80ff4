/** Removes selected messages or fields from a data folder, and remembers what was deleted. */
@NullMarked
package dev.usagetelemetry.collector.deletion;

import org.jspecify.annotations.NullMarked;
