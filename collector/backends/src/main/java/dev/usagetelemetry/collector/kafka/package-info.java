/**
 * Passes messages through a Kafka topic, from the processes that receive them to the processes that
 * store them.
 */
@NullMarked
package dev.usagetelemetry.collector.kafka;

import org.jspecify.annotations.NullMarked;
