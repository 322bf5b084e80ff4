package dev.usagetelemetry.collector.cli;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.kafka.TopicReader;
import dev.usagetelemetry.collector.opensearch.DocumentWriter;
import dev.usagetelemetry.collector.reload.Polling;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DataFolder;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.DayStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Period;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Stores the messages of many intakes. */
@Command(name = "store", description = "Reads messages from a Kafka topic and stores them.")
final class StoreCommand implements Callable<Integer> {

  /** One of the two. */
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

  @Override
  public Integer call() throws Exception {
    var reader = place.folder == null ? intoOpenSearch() : intoFolder(place.folder);
    var stopping = new GracefulShutdown(reader::stop);
    try {
      System.out.println("Reading " + from);
      reader.run();
    } finally {
      stopping.close();
    }
    return 0;
  }

  private TopicReader intoFolder(Path folder) throws IOException {
    var data = DataFolder.in(folder);
    var schemas = known.reloaded(data, new SimpleMeterRegistry());
    var archive = new Archive(data, schemas.get());
    Polling.start(
        () -> {
          if (schemas.refresh(false)) {
            archive.use(schemas.get());
          }
        });
    return reader(TopicReader.Target.FOLDER, new DayFiles(data, archive, keep));
  }

  private TopicReader intoOpenSearch() throws IOException, NoSuchAlgorithmException {
    var cluster = search.cluster(requireNonNull(place.cluster));
    return reader(TopicReader.Target.OPENSEARCH, new DocumentWriter(cluster));
  }

  private TopicReader reader(TopicReader.Target target, DayStore store) throws IOException {
    var settings = kafka.settings(from);
    return new TopicReader(
        group == null ? settings : settings.inGroup(group), target, store, Clock.systemUTC());
  }
}
