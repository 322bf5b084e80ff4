package dev.usagetelemetry.it.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.endpoint.Certificate;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka Connect from its published artifacts, against a real broker. */
class KafkaConnectIT extends ServerTrial<KafkaConnect> {

  private static final String WITH_SASL = "127.0.0.1:" + Ports.free(1).get(0);
  private static final String LOGIN =
      "org.apache.kafka.common.security.plain.PlainLoginModule required"
          + " username=PLANTED password=PLANTED user_PLANTED=PLANTED;";

  private static Kafka broker;
  private static JavaProcess brokerProcess;

  KafkaConnectIT() {
    super(
        "kafka-connect",
        "alone",
        2,
        (run, directory) -> KafkaConnect.distributed(run, directory, broker.bootstrap()));
  }

  @BeforeAll
  static void start_a_broker(@TempDir Path folder) throws IOException {
    broker =
        Kafka.alone(TestedVersions.newest("kafka"), folder)
            .alsoListening("SASL_PLAINTEXT://" + WITH_SASL)
            .set("sasl.enabled.mechanisms", "PLAIN")
            .set("listener.name.sasl_plaintext.plain.sasl.jaas.config", LOGIN)
            .variable("USAGE_TELEMETRY_DISABLED", "true");
    brokerProcess = broker.start("");
  }

  @AfterAll
  static void stop_the_broker() {
    brokerProcess.close();
  }

  @Override
  void use(RunningServer<KafkaConnect> node) throws Exception {
    var worker = node.server();
    worker.createFileSource("PLANTED-file");
    worker.createPlantedSource("PLANTED-own");
    node.awaitNext(
        """
        {projections: {totalRunningCount: 2, customProjectionRunningCount: 1,
           standardProjectionRunningCount: 1},
         connectors: {clusterCount: 2, sourceCount: 2}, tasks: {count: 3}}
        """);

    worker.pause("PLANTED-own");
    node.awaitNext(
        """
        {projections: {totalRunningCount: 1, customProjectionCount: 1,
           customProjectionRunningCount: 0},
         connectors: {pausedCount: 1}}
        """);

    worker.delete("PLANTED-own");
    worker.delete("PLANTED-file");
    node.awaitNext(
        "{projections: {totalCount: 0}, connectors: {clusterCount: 0}, tasks: {count: 0}}");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void a_standalone_worker_follows_its_connectors(Run run) throws Exception {
    var worker = KafkaConnect.standalone(run, directory, broker.bootstrap());
    try (var node = RunningServer.start(worker)) {
      node.awaitRole("standalone");
      worker.createFileSource("PLANTED-file");
      node.awaitNext("{projections: {totalRunningCount: 1}}");
      worker.delete("PLANTED-file");
      node.awaitNext("{projections: {totalCount: 0}}");
      node.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void two_workers_agree_on_their_leader_and_one_takes_over_when_it_is_killed() throws Exception {
    var one = server(newest(), directory.resolve("one"));
    try (var group = Cluster.start(List.of(one, one.sibling(directory.resolve("two"))))) {
      var lost = group.awaitAgreement();
      var other = group.without(lost).node(0);
      var before = other.awaitRole("follower");

      lost.process().kill();
      var alone = other.awaitRole("alone");
      assertThat(alone.at("/cluster/nodeId")).isEqualTo(before.at("/cluster/nodeId"));
      assertThat(alone.at("/cluster/generation").asInt())
          .isGreaterThan(before.at("/cluster/generation").asInt());
      other.assertPromisesKeptToTheEnd();
    }
  }

  @Test
  void a_worker_reports_tls_and_exactly_once_however_they_are_spelled() throws Exception {
    assertReports(
        server(newest(), directory)
            .withHttps(Certificate.createIn(directory))
            .with("security.protocol", "plaintext")
            .with("connect.protocol", "EAGER")
            .with("exactly.once.source.support", "Enabled"),
        """
        {cluster: {nodeState: 'Leader'},
         configuration: {insecure: false, kafkaSecurity: false, protocol: 'Eager',
           exactlyOnceSource: true}}
        """);
  }

  @Test
  void a_worker_that_logs_in_to_kafka_is_still_open_to_its_own_clients() throws Exception {
    assertReports(
        KafkaConnect.distributed(newest(), directory, WITH_SASL)
            .with("security.protocol", "SASL_PLAINTEXT")
            .with("sasl.mechanism", "PLAIN")
            .with("sasl.jaas.config", LOGIN)
            .with("connect.protocol", "compatible"),
        """
        {cluster: {nodeState: 'Leader'},
         configuration: {insecure: true, kafkaSecurity: true, protocol: 'Compatible'}}
        """);
  }
}
