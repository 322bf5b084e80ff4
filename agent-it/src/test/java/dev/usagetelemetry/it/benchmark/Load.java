package dev.usagetelemetry.it.benchmark;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * A client that keeps a server busy with the smallest requests that it can make, so that a cost per
 * request weighs the most.
 */
interface Load extends AutoCloseable {

  /** Makes some requests and waits for their answers; returns how many. */
  int batch() throws IOException;

  @Override
  void close() throws IOException;

  /** Requests a second, over about this time. */
  default double rateOver(Duration time) throws IOException {
    var begin = System.nanoTime();
    var requests = 0L;
    while (System.nanoTime() - begin < time.toNanos()) {
      requests += batch();
    }
    return requests * 1e9 / (System.nanoTime() - begin);
  }

  /** Pipelined requests for a page that ends in a known text. */
  final class Http implements Load {

    /** Tomcat closes a connection after a hundred. */
    private static final int PIPELINED = 100;

    private final URI page;
    private final byte[] requests;

    Http(URI page) {
      this.page = page;
      var request = "GET " + page.getPath() + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
      this.requests = request.repeat(PIPELINED).getBytes(US_ASCII);
    }

    @Override
    public int batch() throws IOException {
      try (var socket = new Socket(page.getHost(), page.getPort())) {
        socket.getOutputStream().write(requests);
        var answers = new String(socket.getInputStream().readAllBytes(), US_ASCII);
        if (answers.split("HTTP/1.1 200", -1).length != PIPELINED + 1) {
          throw new IOException("not all requests were answered: " + answers);
        }
        return PIPELINED;
      }
    }

    @Override
    public void close() {}
  }

  /** One request to Kafka for each record. */
  final class Records implements Load {

    private static final int RECORDS = 200;

    private final KafkaProducer<byte[], byte[]> producer;

    Records(String bootstrap) {
      Map<String, Object> settings =
          Map.of("bootstrap.servers", bootstrap, "batch.size", 0, "linger.ms", 0, "acks", "1");
      producer =
          new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
    }

    @Override
    public int batch() {
      for (var i = 0; i < RECORDS; i++) {
        var unused = producer.send(new ProducerRecord<>("load", 0, null, new byte[10]));
      }
      producer.flush();
      return RECORDS;
    }

    @Override
    public void close() {
      producer.close(Duration.ZERO);
    }
  }
}
