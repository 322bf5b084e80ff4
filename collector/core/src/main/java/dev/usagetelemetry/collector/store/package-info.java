/**
 * Stores messages by the day on which they arrived. The time of day is stored only for a message
 * with a service label.
 */
@NullMarked
package dev.usagetelemetry.collector.store;

import org.jspecify.annotations.NullMarked;
