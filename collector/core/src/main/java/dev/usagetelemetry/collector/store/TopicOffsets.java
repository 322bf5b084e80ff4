package dev.usagetelemetry.collector.store;

/**
 * The current offsets of a topic's partitions, as Kafka reports them.
 *
 * @param oldest the offset of the oldest message that each partition still has
 * @param end the offset that the next message of each partition will get
 * @param group the consumer group's offsets, only for partitions that may have been restored to an
 *     earlier state since the store last compared its own offsets with them
 */
public record TopicOffsets(TopicPosition oldest, TopicPosition end, TopicPosition group) {}
