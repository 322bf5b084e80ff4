package dev.usagetelemetry.collector.kafka;

import dev.usagetelemetry.collector.thread.VitalThreads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls Kafka in the background, so that the health check knows whether the topic is available. A
 * producer would notice a failure only when it sends.
 */
final class BrokerProbe implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(BrokerProbe.class);

  private static final int REQUEST_TIMEOUT_MILLIS = 5_000;
  private static final int POLL_INTERVAL_MILLIS = 2_000;

  private final Admin admin;
  private final String topic;
  private final Thread thread = VitalThreads.create("broker-probe", this::poll);
  private volatile boolean isUp;

  private BrokerProbe(ClientSettings settings) {
    this.admin = settings.client(Map.of(), Map.of(), Admin::create);
    this.topic = settings.topic().name();
  }

  static BrokerProbe start(ClientSettings settings) {
    var probe = new BrokerProbe(settings);
    probe.thread.start();
    return probe;
  }

  /**
   * Returns whether Kafka answered the last poll, and either all partitions had a leader or the
   * topic did not exist yet. It is false before the first answer.
   */
  boolean isUp() {
    return isUp;
  }

  private void poll() {
    try {
      for (var isFirst = true; ; isFirst = false) {
        var fault = fault();
        if (fault.isPresent() && (isUp || isFirst)) {
          LOG.warn("Topic {} cannot be written: {}", topic, fault.get());
        }
        isUp = fault.isEmpty();
        Thread.sleep(POLL_INTERVAL_MILLIS);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<String> fault() throws InterruptedException {
    try {
      var options = new DescribeTopicsOptions().timeoutMs(REQUEST_TIMEOUT_MILLIS);
      var isLeaderless =
          admin.describeTopics(List.of(topic), options).allTopicNames().get().values().stream()
              .flatMap(described -> described.partitions().stream())
              .anyMatch(partition -> partition.leader() == null || partition.leader().isEmpty());
      return isLeaderless ? Optional.of("a partition has no leader") : Optional.empty();
    } catch (ExecutionException failure) {
      // A missing topic counts as healthy: Kafka may create it for the first message, which an
      // unhealthy collector would never receive.
      return failure.getCause() instanceof UnknownTopicOrPartitionException
          ? Optional.empty()
          : Optional.of(TopicCheck.firstLine(failure));
    }
  }

  @Override
  public void close() {
    thread.interrupt();
    admin.close(Duration.ZERO);
  }
}
