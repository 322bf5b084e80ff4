/**
 * Stores messages by the day on which they arrived. The time of day is stored only for a message
 * with a service label (the name of the service that sent it).
 */
@NullMarked
package dev.usagetelemetry.collector.store;

import org.jspecify.annotations.NullMarked;
