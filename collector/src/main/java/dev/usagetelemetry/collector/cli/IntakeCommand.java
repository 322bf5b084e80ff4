package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.kafka.TopicCheck;
import dev.usagetelemetry.collector.kafka.TopicWriter;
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
 * Receives messages and stores nothing, so any number of intakes can run behind a load balancer.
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

  @Override
  public Integer call() throws Exception {
    var all = known.products();
    var products = choice.of(all);
    var notices = ReleaseOptions.notices(releases.read(all), products);
    var settings = kafka.settings(to);
    TopicCheck.start(settings);
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var reader = new MessageReader(products, new UnknownFields(metrics));
    try (var stopping = new GracefulShutdown(() -> {});
        var topic = new TopicWriter(settings, Clock.systemUTC());
        var collector =
            Collector.start(
                listen.listening(),
                metrics,
                reader,
                topic,
                new Documents(topic, metrics).with(notices))) {
      listen.printAddress(collector.port(), products.all().size());
      stopping.await();
    }
    return 0;
  }
}
