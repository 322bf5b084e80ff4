package dev.usagetelemetry.collector.store;

/**
 * What Kafka says about the partitions of a topic now.
 *
 * @param oldest the offset of the oldest message that each partition still has
 * @param end the offset that the next message of each partition will get
 * @param group the offsets of the consumer group, for the partitions in which Kafka may have gone
 *     back in time since the store last compared its position with them
 */
public record TopicOffsets(TopicPosition oldest, TopicPosition end, TopicPosition group) {}
