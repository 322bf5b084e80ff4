/** Stores messages with the day on which they arrived. Only a labeled message has its time too. */
@NullMarked
package dev.usagetelemetry.collector.store;

import org.jspecify.annotations.NullMarked;
