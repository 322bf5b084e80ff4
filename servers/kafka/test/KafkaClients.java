package dev.usagetelemetry.it.host;

import dev.usagetelemetry.it.process.Wait;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Uses a Kafka cluster as its clients do. */
public final class KafkaClients implements AutoCloseable {

  private final String bootstrap;
  private final Admin admin;

  public KafkaClients(String bootstrap) {
    this.bootstrap = bootstrap;
    this.admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
  }

  public void createTopic(String name) throws Exception {
    admin.createTopics(List.of(new NewTopic(name, 2, (short) 1))).all().get();
  }

  /** Creates a topic with the cluster's defaults, and returns its replication factor. */
  public int replicasOfANewTopic(String name) throws Exception {
    var topic = new NewTopic(name, Optional.empty(), Optional.empty());
    return admin.createTopics(List.of(topic)).replicationFactor(name).get();
  }

  /** Asks as an old client would: DescribeLogDirs in version 0, which Kafka 4 has removed. */
  public static void sendDeprecatedRequest(String bootstrap) throws IOException {
    var broker = URI.create("//" + bootstrap);
    // Size, API, version, correlation id, no client id, all topics.
    var request = ByteBuffer.allocate(18).putInt(14).putShort((short) 35).putShort((short) 0);
    request.putInt(1).putShort((short) -1).putInt(-1);
    try (var socket = new Socket(broker.getHost(), broker.getPort())) {
      socket.getOutputStream().write(request.array());
      var answer = new DataInputStream(socket.getInputStream());
      answer.readFully(new byte[answer.readInt()]);
    }
  }

  public void deleteTopic(String name) throws Exception {
    admin.deleteTopics(List.of(name)).all().get();
  }

  /**
   * Makes a group join and leave. Its offsets remain.
   *
   * @param protocol {@code classic} or {@code consumer}
   */
  public void consume(String topic, String group, String protocol) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers",
            bootstrap,
            "group.id",
            group,
            "group.protocol",
            protocol,
            "client.id",
            "PLANTED-client",
            "key.deserializer",
            StringDeserializer.class,
            "value.deserializer",
            StringDeserializer.class,
            "auto.offset.reset",
            "earliest");
    try (var consumer = new KafkaConsumer<String, String>(settings)) {
      consumer.subscribe(List.of(topic));
      Wait.patiently("partitions for " + group)
          .pollInSameThread()
          .until(() -> {
            consumer.poll(Duration.ofMillis(200));
            return !consumer.assignment().isEmpty();
          });
      consumer.commitSync();
    }
  }

  /** Whether a group has read a topic to its end. */
  public boolean isRead(String topic, String group) throws Exception {
    var read = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
    for (var position : read.entrySet()) {
      var partition = position.getKey();
      var end =
          admin
              .listOffsets(Map.of(partition, OffsetSpec.latest()))
              .partitionResult(partition)
              .get();
      if (position.getValue().offset() < end.offset()) {
        return false;
      }
    }
    return read.keySet().stream().anyMatch(partition -> partition.topic().equals(topic));
  }

  public void deleteGroup(String group) throws Exception {
    admin.deleteConsumerGroups(List.of(group)).all().get();
  }

  @Override
  public void close() {
    admin.close(Duration.ofSeconds(2));
  }

  /** Writes a record in a transaction, and commits or aborts it. */
  public void transact(String topic, boolean commits) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", bootstrap, "transactional.id", "PLANTED-transaction");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      producer.beginTransaction();
      var unused = producer.send(new ProducerRecord<>(topic, "PLANTED-value"));
      producer.flush();
      if (commits) {
        producer.commitTransaction();
      } else {
        producer.abortTransaction();
      }
    }
  }
}
