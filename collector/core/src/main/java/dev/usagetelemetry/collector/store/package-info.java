/** Stores messages with the day on which they arrived, never the time. */
@NullMarked
package dev.usagetelemetry.collector.store;

import org.jspecify.annotations.NullMarked;
