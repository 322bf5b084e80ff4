package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.RecentRefusals;
import dev.usagetelemetry.collector.intake.ServiceLabels;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.server.Collector;
import dev.usagetelemetry.collector.store.MessageStore;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Period;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code run}, which receives messages, stores them and serves the page in one process.
 */
@Command(name = "run", description = "Receives messages, stores them, and serves the page.")
final class RunCommand implements Callable<Integer> {

  @Mixin private ProductOptions known;
  @Mixin private ProductChoice choice;

  @Mixin private FigureOptions figureOptions;

  @Mixin private ListenOptions listen;

  @Option(names = "--data", required = true, paramLabel = "DIR", description = StorageHelp.FOLDER)
  private Path folder;

  @Option(
      names = "--keep",
      paramLabel = "PERIOD",
      defaultValue = "P365D",
      converter = Bounds.Retention.class,
      description = "How long to keep messages (${DEFAULT-VALUE}).")
  private Period keep;

  @Override
  public Integer call() throws Exception {
    var listening = listen.listening(figureOptions.isOwnFleet());
    var clock = Clock.systemUTC();
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var live = new LiveFolder(folder, keep, known, choice, figureOptions, metrics);
    var unknown = new UnknownFields(metrics);
    var labels = new ServiceLabels(figureOptions.isOwnFleet(), metrics, clock);
    var reader = live.inputs().derived(now -> new MessageReader(now.chosen(), unknown, labels));
    var refusals = new RecentRefusals(clock);
    try (var stopping = new GracefulShutdown(() -> {});
        var store = MessageStore.open(live.data(), clock);
        var collector =
            Collector.start(
                listening,
                live.start(store.writer(), store::isUp, refusals),
                new Collector.Receiving(reader, store, metrics, refusals))) {
      var products = live.inputs().state().chosen().all().size();
      listen.server().printAddress(collector.port(), products + " products");
      stopping.await();
    }
    return 0;
  }
}
