/** Fills a data folder from a Kafka topic, and finds the offsets at which to continue. */
@NullMarked
package dev.usagetelemetry.collector.topic;

import org.jspecify.annotations.NullMarked;
