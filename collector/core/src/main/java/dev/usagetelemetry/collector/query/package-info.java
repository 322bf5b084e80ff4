/** Runs SQL queries on the figures, and with {@code --min-group 1} also on single messages. */
@NullMarked
package dev.usagetelemetry.collector.query;

import org.jspecify.annotations.NullMarked;
