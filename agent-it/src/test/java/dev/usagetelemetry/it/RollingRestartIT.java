package dev.usagetelemetry.it;

import static dev.usagetelemetry.it.process.CollectorJar.messageOfANewNode;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.Nginx;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.KafkaClients;
import dev.usagetelemetry.it.process.CollectorJar;
import dev.usagetelemetry.it.process.Ports;
import dev.usagetelemetry.it.process.Wait;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Two intakes behind nginx, with the settings of collector/docs/scaling.md, and a real Kafka. */
@Tag("full")
@Tag("any-jdk")
class RollingRestartIT {

  private static final int SENDERS = 4;

  private static final String BALANCER =
      """
      upstream intakes {
        server 127.0.0.1:%s max_fails=0;
        server 127.0.0.1:%s max_fails=0;
      }
      proxy_next_upstream error timeout http_503 non_idempotent;
      server {
        listen 127.0.0.1:%s;
        location / { proxy_pass http://intakes; }
      }
      """;

  @TempDir Path directory;

  private final Queue<Integer> answers = new ConcurrentLinkedQueue<>();

  @Test
  void every_message_is_accepted_and_counts_once_while_the_intakes_restart_in_turn()
      throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory.resolve("kafka"));
    var topic = "kafka:" + kafka.bootstrap() + "/telemetry";
    var ports = Ports.free(3);
    var url = URI.create("http://127.0.0.1:" + ports.get(2) + "/kafka");
    var intakes = new ArrayList<CollectorJar>();
    var senders = Executors.newFixedThreadPool(SENDERS);
    try (var broker = kafka.start("");
        var clients = new KafkaClients(kafka.bootstrap());
        var nginx = Nginx.start(directory, BALANCER.formatted(ports.toArray()))) {
      clients.createTopic("telemetry");
      for (var port : ports.subList(0, 2)) {
        intakes.add(CollectorJar.startIntake(directory, port, topic));
      }
      for (var sender = 0; sender < SENDERS; sender++) {
        senders.execute(() -> {
          while (!senders.isShutdown()) {
            answers.add(CollectorJar.post(url, messageOfANewNode()));
          }
        });
      }
      for (var turn = 0; turn < 2; turn++) {
        var before = answers.size();
        Wait.until("load", () -> answers.size() > before + 200);
        assertThat(intakes.get(turn).stop()).as("exit status").isZero();
        intakes.add(CollectorJar.startIntake(directory, ports.get(turn), topic));
      }
      senders.shutdown();
      Wait.until(senders::isTerminated);
      assertThat(answers).as(nginx.console()).containsOnly(204);

      try (var store = CollectorJar.startStore(directory, topic)) {
        Wait.until(() -> !broker.isAlive() || clients.isRead("telemetry", "usage-telemetry-store"));
        var figures = JsonMapper.shared().readTree(store.publish().resolveSibling("figures.json"));
        assertThat(figures.at("/products/0/nodes").asInt()).isEqualTo(answers.size());
      }
    } finally {
      senders.shutdown();
      intakes.forEach(CollectorJar::close);
    }
  }
}
