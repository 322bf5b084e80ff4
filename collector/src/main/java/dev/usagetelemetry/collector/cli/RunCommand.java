package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.ServiceLabels;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.page.CurrentPage;
import dev.usagetelemetry.collector.reload.FileWatch;
import dev.usagetelemetry.collector.reload.Polling;
import dev.usagetelemetry.collector.server.Collector;
import dev.usagetelemetry.collector.server.Documents;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.ArchiveMaintenance;
import dev.usagetelemetry.collector.store.DataFolder;
import dev.usagetelemetry.collector.store.MessageStore;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Period;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.Function;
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
    var listening = listen.listening(figureOptions.isOwnFleet());
    var data = DataFolder.in(folder);
    var clock = Clock.systemUTC();
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var news =
        new News(known.reloaded(data, metrics), choice, figureOptions.releases(), metrics, clock);
    var rules = figureOptions.rules(news.state().all());
    // Days that were stored before --products are still packed, and removed in time.
    var archive = new Archive(data, news.state().all());
    var unknown = new UnknownFields(metrics);
    var labels = new ServiceLabels(rules.withServices(), metrics, clock);
    var deletions = new FileWatch(List.of(data.deletionMark()));
    try (var stopping = new GracefulShutdown(() -> {});
        var store = MessageStore.open(data, clock)) {
      ArchiveMaintenance.start(archive, store, keep);
      var page =
          page(
              () -> {
                var now = news.state();
                var maker = new FiguresMaker(data, now.chosen(), rules.with(now.catalog()));
                return archive.read(
                    store.today(),
                    rules.threshold().isOwnFleet(),
                    store,
                    files -> maker.make(files, store.today()));
              },
              clock);
      Function<News.State, Collector.Served> served =
          now ->
              new Collector.Served(
                  new MessageReader(now.chosen(), unknown, labels),
                  new Documents(store, metrics)
                      .with(page, now.chosen(), rules.withServices())
                      .with(now.notices()));
      try (var collector = Collector.start(listening, metrics, store, served.apply(news.state()))) {
        Polling.start(
            () -> {
              var hasNews = news.refresh();
              if (hasNews) {
                archive.use(news.state().all());
                collector.serve(served.apply(news.state()));
              }
              if (deletions.hasChanged() || hasNews) {
                page.outdate();
              }
            });
        listen.printAddress(collector.port(), news.state().chosen().all().size());
        stopping.await();
      }
    }
    return 0;
  }

  private static CurrentPage page(Callable<Figures> maker, Clock clock) {
    var thread = Executors.newSingleThreadScheduledExecutor(work -> new Thread(work, "page"));
    var page = new CurrentPage(maker, thread, clock);
    page.renewOn(thread);
    return page;
  }
}
