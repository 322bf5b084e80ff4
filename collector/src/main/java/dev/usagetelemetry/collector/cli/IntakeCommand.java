package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.RecentRefusals;
import dev.usagetelemetry.collector.intake.ServiceLabels;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.kafka.TopicCheck;
import dev.usagetelemetry.collector.kafka.TopicWriter;
import dev.usagetelemetry.collector.reload.Polling;
import dev.usagetelemetry.collector.server.Collector;
import dev.usagetelemetry.collector.server.Documents;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code intake}, which receives messages and writes them to Kafka. It keeps no state,
 * so any number of intakes can run behind a load balancer.
 */
@Command(name = "intake", description = "Receives messages and writes them to a Kafka topic.")
final class IntakeCommand implements Callable<Integer> {

  @Mixin private ListenOptions listen;

  @Option(
      names = "--to",
      required = true,
      paramLabel = "kafka:HOST:PORT,.../TOPIC",
      description = "The topic. A message is acknowledged when all in-sync replicas have it.")
  private String to;

  @Mixin private KafkaOptions kafka;

  @Mixin private ProductOptions known;

  @Mixin private ProductChoice choice;

  @Mixin private ReleaseOptions releases;

  @Option(
      names = "--own-fleet",
      description = "All servers are your own: their service labels go into the topic.")
  private boolean isOwnFleet;

  @Override
  public Integer call() throws Exception {
    var listening = listen.listening(isOwnFleet);
    var clock = Clock.systemUTC();
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var inputs = new LiveInputs(known.reloaded(metrics), choice, releases, metrics, clock);
    var settings = kafka.settings(to);
    TopicCheck.start(settings);
    var unknown = new UnknownFields(metrics);
    var labels = new ServiceLabels(isOwnFleet, metrics, clock);
    var reader = inputs.derived(now -> new MessageReader(now.chosen(), unknown, labels));
    try (var stopping = new GracefulShutdown(() -> {});
        var topic = new TopicWriter(settings, clock);
        var collector =
            Collector.start(
                listening,
                inputs.derived(now -> new Documents(topic::isUp, metrics).with(now.notices())),
                new Collector.Receiving(
                    reader, topic, metrics, new RecentRefusals(Clock.systemUTC())))) {
      Polling.start(inputs::refresh);
      var products = inputs.state().chosen().all().size();
      listen.server().printAddress(collector.port(), products + " products");
      stopping.await();
    }
    return 0;
  }
}
