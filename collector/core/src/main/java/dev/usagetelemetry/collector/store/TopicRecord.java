package dev.usagetelemetry.collector.store;

import java.time.LocalDate;

/**
 * A message in a topic.
 *
 * @param partition as {@link TopicPosition#partition} names it
 * @param day on which an intake received the message
 */
public record TopicRecord(String partition, long offset, LocalDate day, StoredMessage message) {}
