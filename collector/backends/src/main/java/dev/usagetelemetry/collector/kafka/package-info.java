/** Passes messages from many intakes to one store, through Kafka. */
@NullMarked
package dev.usagetelemetry.collector.kafka;

import org.jspecify.annotations.NullMarked;
