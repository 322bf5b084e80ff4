package dev.usagetelemetry.collector.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.store.DayStore;
import dev.usagetelemetry.collector.store.NotStored;
import dev.usagetelemetry.collector.store.StoredMessage;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads messages from a Kafka topic and stores each under the day on which it arrived. It commits
 * offsets only after storing. A message that is read twice after a failure counts once.
 */
public final class TopicReader {

  private static final Logger LOG = LoggerFactory.getLogger(TopicReader.class);
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);

  /** Between two attempts while the store is down. */
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);

  /** Each kind of store has its own consumer group, unless the settings name one. */
  public enum Target {
    /** One reader fills it. */
    FOLDER("usage-telemetry-store"),
    /** Several readers may share the topic. */
    OPENSEARCH("usage-telemetry-opensearch");

    private final String group;

    Target(String group) {
      this.group = group;
    }
  }

  private final DayStore store;
  private final Clock clock;
  private final KafkaConsumer<String, String> consumer;
  private @Nullable LocalDate today;
  private boolean waits;

  /** Continues where its consumer group has stopped. */
  public TopicReader(ClientSettings settings, Target target, DayStore store, Clock clock) {
    this.store = store;
    this.clock = clock;
    this.consumer =
        settings.client(
            Map.of(ConsumerConfig.GROUP_ID_CONFIG, target.group),
            Map.of(
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false),
            all -> new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer()));
    var topic = settings.topic().name();
    if (target == Target.FOLDER) {
      consumer.subscribe(List.of(topic), new WholeTopic(consumer, topic));
    } else {
      consumer.subscribe(List.of(topic));
    }
  }

  /**
   * Reads until {@link #stop}, and closes the store. Start it again after a failure: it continues
   * after the last stored message.
   */
  public void run() throws SQLException, IOException, InterruptedException {
    try (consumer;
        store) {
      while (true) {
        beginDay();
        var records = consumer.poll(POLL_TIMEOUT);
        if (records.isEmpty()) {
          store.rest();
        } else {
          store(records);
        }
      }
    } catch (WakeupException stopped) {
      // stop() was called.
    }
  }

  /** Lets {@link #run} return. */
  public void stop() {
    consumer.wakeup();
  }

  /** Packing may take five minutes; then Kafka gives up on the reader. */
  private void beginDay() throws IOException, SQLException {
    var now = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    if (!now.equals(today)) {
      store.begin(now);
      today = now;
    }
  }

  private void store(ConsumerRecords<String, String> records)
      throws SQLException, IOException, InterruptedException {
    try {
      for (var day : byDay(records).entrySet()) {
        store.store(day.getKey(), day.getValue());
      }
      consumer.commitSync();
      waits = false;
    } catch (NotStored later) {
      if (!waits) {
        LOG.warn("Messages are waiting in Kafka: {}", later.getMessage());
      }
      waits = true;
      for (var partition : records.partitions()) {
        consumer.seek(partition, records.records(partition).get(0).offset());
      }
      Thread.sleep(RETRY_PAUSE.toMillis());
    }
  }

  private static Map<LocalDate, List<StoredMessage>> byDay(
      ConsumerRecords<String, String> records) {
    var days = new TreeMap<LocalDate, List<StoredMessage>>();
    for (var record : records) {
      if (record.headers().lastHeader(TopicWriter.PRODUCT) != null) {
        var day = LocalDate.ofInstant(Instant.ofEpochMilli(record.timestamp()), ZoneOffset.UTC);
        days.computeIfAbsent(day, none -> new ArrayList<>()).add(message(record));
      }
    }
    return days;
  }

  private static StoredMessage message(ConsumerRecord<String, String> record) {
    var product = record.headers().lastHeader(TopicWriter.PRODUCT).value();
    return new StoredMessage(
        new String(product, UTF_8), UUID.fromString(record.key()), record.value());
  }
}
