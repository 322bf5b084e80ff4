package dev.usagetelemetry.collector.kafka;

import java.util.Collection;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a consumer read only while it has all partitions. Kafka divides them among the members of a
 * group, and a folder with half of the messages would give a page that looks right.
 */
final class WholeTopic implements ConsumerRebalanceListener {

  private static final Logger LOG = LoggerFactory.getLogger(WholeTopic.class);

  private final KafkaConsumer<?, ?> consumer;
  private final String topic;
  private boolean waits;

  WholeTopic(KafkaConsumer<?, ?> consumer, String topic) {
    this.consumer = consumer;
    this.topic = topic;
  }

  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> added) {
    var own = consumer.assignment();
    var all = consumer.partitionsFor(topic).size();
    if (own.size() < all) {
      consumer.pause(own);
      LOG.warn(
          "Another store is in the group {}, so this folder would get only {} of {} partitions. It stores nothing meanwhile: give each store its own --group",
          consumer.groupMetadata().groupId(),
          own.size(),
          all);
    } else {
      consumer.resume(own);
      if (waits) {
        LOG.info("This folder gets all partitions again");
      }
    }
    waits = own.size() < all;
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> taken) {
    // Offsets are committed after each batch.
  }
}
