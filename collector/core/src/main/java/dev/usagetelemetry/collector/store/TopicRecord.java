package dev.usagetelemetry.collector.store;

import java.time.LocalDate;

/**
 * A message that was read from a Kafka topic.
 *
 * @param partition the partition's name from {@link TopicPosition#partition}
 * @param day the day (UTC) on which the collector received the message
 */
public record TopicRecord(String partition, long offset, LocalDate day, StoredMessage message) {}
