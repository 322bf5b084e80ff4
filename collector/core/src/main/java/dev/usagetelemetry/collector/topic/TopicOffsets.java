package dev.usagetelemetry.collector.topic;

import dev.usagetelemetry.collector.store.TopicPosition;

/**
 * The current offsets of a topic's partitions, as Kafka reports them.
 *
 * @param oldest the offset of the oldest message that each partition still has
 * @param end the offset that the next message of each partition will get
 * @param group the consumer group's offsets, but only those that differ from what the reader last
 *     saw, as after Kafka was restored from a snapshot
 */
public record TopicOffsets(TopicPosition oldest, TopicPosition end, TopicPosition group) {}
