package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.intake.MessageReader;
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
import java.util.function.Function;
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

  @Option(
      names = "--own-fleet",
      description = "All servers are your own: their service labels go into the topic.")
  private boolean isOwnFleet;

  @Override
  public Integer call() throws Exception {
    var listening = listen.listening(isOwnFleet);
    var clock = Clock.systemUTC();
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var news = new News(known.reloaded(metrics), choice, releases, metrics, clock);
    var settings = kafka.settings(to);
    TopicCheck.start(settings);
    var unknown = new UnknownFields(metrics);
    var labels = new ServiceLabels(isOwnFleet, metrics, clock);
    try (var stopping = new GracefulShutdown(() -> {});
        var topic = new TopicWriter(settings, clock)) {
      Function<News.State, Collector.Served> served =
          now ->
              new Collector.Served(
                  new MessageReader(now.chosen(), unknown, labels),
                  new Documents(topic, metrics).with(now.notices()));
      try (var collector = Collector.start(listening, metrics, topic, served.apply(news.state()))) {
        Polling.start(
            () -> {
              if (news.refresh()) {
                collector.serve(served.apply(news.state()));
              }
            });
        listen.printAddress(collector.port(), news.state().chosen().all().size());
        stopping.await();
      }
    }
    return 0;
  }
}
