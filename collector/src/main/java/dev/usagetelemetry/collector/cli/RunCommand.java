package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.page.CurrentPage;
import dev.usagetelemetry.collector.server.Collector;
import dev.usagetelemetry.collector.server.Documents;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.ArchiveMaintenance;
import dev.usagetelemetry.collector.store.DataFolder;
import dev.usagetelemetry.collector.store.KeptSchemas;
import dev.usagetelemetry.collector.store.MessageStore;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Period;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Receives messages, stores them and serves the page, all on one machine. */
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
    var data = DataFolder.in(folder);
    var all = KeptSchemas.keep(data, known.schemas());
    var products = choice.of(all);
    // Days that were stored before the limit are still packed, and removed in time.
    var archive = new Archive(data, all);
    var clock = Clock.systemUTC();
    var policy = figureOptions.policy(all);
    var maker = new FiguresMaker(data, products, policy);
    var notices = ReleaseOptions.notices(policy.catalog(), products);
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    try (var stopping = new GracefulShutdown(() -> {});
        var store = MessageStore.open(data, clock)) {
      ArchiveMaintenance.start(archive, store, keep);
      var pages = Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "page"));
      var page =
          new CurrentPage(
              () -> archive.read(store.today(), store, files -> maker.make(files, store.today())),
              pages,
              clock);
      page.renewOn(pages);
      var reader = new MessageReader(products, new UnknownFields(metrics));
      var documents = new Documents(store, metrics).with(page, products).with(notices);
      try (var collector = Collector.start(listen.listening(), metrics, reader, store, documents)) {
        listen.printAddress(collector.port(), products.all().size());
        stopping.await();
      }
    }
    return 0;
  }
}
