package dev.usagetelemetry.collector.cli;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.kafka.TopicReader;
import dev.usagetelemetry.collector.opensearch.DocumentWriter;
import dev.usagetelemetry.collector.server.Collector;
import dev.usagetelemetry.collector.server.Documents;
import dev.usagetelemetry.collector.server.Listening;
import dev.usagetelemetry.collector.store.DayWriter;
import dev.usagetelemetry.collector.topic.TopicFolder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Period;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The command {@code store}, which reads the messages of all intakes from Kafka into a data folder
 * or OpenSearch.
 */
@Command(name = "store", description = "Reads messages from a Kafka topic and stores them.")
final class StoreCommand implements Callable<Integer> {

  private static final class Place {

    @Option(names = "--data", required = true, paramLabel = "DIR", description = StorageHelp.FOLDER)
    private @Nullable Path folder;

    @Option(
        names = "--to",
        required = true,
        paramLabel = "opensearch:URL",
        description = StorageHelp.OPENSEARCH)
    private @Nullable String cluster;
  }

  @Option(
      names = "--from",
      required = true,
      paramLabel = "kafka:HOST:PORT,.../TOPIC",
      description = "The topic that 'intake' writes to.")
  private String from;

  @ArgGroup(multiplicity = "1")
  private Place place = new Place();

  @Option(
      names = "--group",
      paramLabel = "ID",
      description =
          "The consumer group, in place of group.id in --command-config. Each folder needs its own.")
  private @Nullable String group;

  @Mixin private KafkaOptions kafka;

  @Mixin private SearchOptions search;

  @Option(
      names = "--keep",
      paramLabel = "PERIOD",
      defaultValue = "P365D",
      converter = Bounds.Retention.class,
      description = "How long to keep messages in the folder (${DEFAULT-VALUE}).")
  private Period keep;

  @Mixin private ProductOptions known;

  @Option(
      names = "--port",
      paramLabel = "N",
      converter = Bounds.Port.class,
      description =
          "Serves /health and /metrics on this port, and from a folder also the page. 0 picks a free port and prints it.")
  private @Nullable Integer port;

  @Mixin private ServerOptions server;
  @Mixin private ProductChoice choice;
  @Mixin private FigureOptions figureOptions;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws Exception {
    requireNoUnusedOption();
    var listening = port == null ? null : server.listening(port, 0, figureOptions.isOwnFleet());
    var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    var settings = group == null ? kafka.settings(from) : kafka.settings(from).inGroup(group);
    if (place.folder == null) {
      var reader =
          new TopicReader(
              settings, new DocumentWriter(search.cluster(requireNonNull(place.cluster))), metrics);
      var documents = new Documents(reader.progress()::isReady, metrics);
      read(reader, listening, () -> documents);
    } else {
      var live = new LiveFolder(place.folder, keep, known, choice, figureOptions, metrics);
      var writer = new DayWriter(live.data());
      var reader =
          new TopicReader(
              settings, new TopicFolder(live.data(), writer, Clock.systemUTC()), metrics);
      read(reader, listening, live.start(writer, reader.progress()::isReady, null));
    }
    return 0;
  }

  /**
   * Rejects the server's options without {@code --port}, and the page's options if no page is
   * served, because they would have no effect.
   */
  private void requireNoUnusedOption() {
    refuseUnless(port != null, "--port", "server");
    refuseUnless(port != null && place.folder != null, "--port and --data", "choice");
    refuseUnless(port != null && place.folder != null, "--port and --data", "figureOptions");
  }

  private void refuseUnless(boolean hasEffect, String needs, String mixin) {
    for (var option : requireNonNull(spec.mixins().get(mixin)).options()) {
      if (!hasEffect
          && spec.commandLine().getParseResult().hasMatchedOption(option.longestName())) {
        throw new ParameterException(spec.commandLine(), option.longestName() + " needs " + needs);
      }
    }
  }

  private void read(
      TopicReader reader, @Nullable Listening listening, Supplier<Documents> documents)
      throws IOException, InterruptedException {
    var stopping = new GracefulShutdown(reader::stop);
    try (stopping;
        var collector = listening == null ? null : Collector.start(listening, documents, null)) {
      if (collector != null) {
        server.printAddress(collector.port(), "readers");
      }
      System.out.println("Reading " + from);
      reader.run();
    }
  }
}
