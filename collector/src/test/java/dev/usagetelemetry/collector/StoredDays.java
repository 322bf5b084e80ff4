package dev.usagetelemetry.collector;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.alert.Rule;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.query.Query;
import dev.usagetelemetry.collector.query.ReadyQuery;
import dev.usagetelemetry.collector.query.ResultTable;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.suppression.Threshold;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.Period;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** A data folder with messages of the built-in products, and what the collector says about it. */
public final class StoredDays {

  private final DataFolder data;
  private final Archive archive;
  private final MessageReader reader =
      new MessageReader(BUILT_IN, new UnknownFields(new SimpleMeterRegistry()));

  public StoredDays(Path folder) throws IOException {
    this.data = DataFolder.in(folder);
    this.archive = new Archive(data, BUILT_IN);
  }

  /**
   * Returns the message of a Kafka broker that has been up for weeks and commits 10 times a day.
   */
  public static String broker(String version, int cluster, int node, int size) {
    return """
    {"version": "%s", "uptime": "40.00:00:00", "countedFor": "1.00:00:00", "transactions": {"Commit": 10},
     "environment": {"javaVersion": 21}, "configuration": {"clusterSize": %d},
     "cluster": {"nodeId": "%s", "leaderId": "%s"}}
    """
        .formatted(version, size, id(100 * cluster + node), id(100 * cluster));
  }

  public static String id(int node) {
    return "%08d-0000-8000-8000-000000000000".formatted(node + 1);
  }

  /** Returns messages of a product without ids, whose servers have been up for weeks. */
  public static List<String> servers(String version, int count) {
    return Collections.nCopies(
        count, "{\"version\": \"%s\", \"uptime\": \"40.00:00:00\"}".formatted(version));
  }

  /**
   * Stores messages of one day. Each gets other fractions of a second, so that none is a
   * repetition.
   */
  public void store(String product, LocalDate day, List<String> messages) throws Exception {
    var stored = new ArrayList<StoredMessage>();
    for (var message : messages) {
      var json =
          message.replaceFirst("(\"uptime\": \"[^\"]+)", "$1.%07d".formatted(stored.size() + 1));
      stored.add(reader.read(product, json.getBytes(UTF_8)));
    }
    if (!stored.isEmpty()) {
      try (var store = DayFiles.withoutExpiry(data, BUILT_IN)) {
        store.store(day, stored);
      }
    }
  }

  /** Packs all days up to this one, and cuts this day's file in half. */
  public void damage(String product, LocalDate day) throws IOException {
    archive.tidy(day.plusDays(1), Period.ofYears(1));
    var file = data.packedDay(product, day);
    var bytes = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(bytes, bytes.length / 2));
  }

  public Figures figures(PublicationPolicy policy, LocalDate today) throws Exception {
    return read(today, files -> new FiguresMaker(data, BUILT_IN, policy).make(files, today));
  }

  /** Returns the alerts of the rules {@code dip} and {@code version}. */
  public List<String> alerts(PublicationPolicy policy, LocalDate today) throws Exception {
    var findings =
        read(today, files -> new FiguresMaker(data, BUILT_IN, policy).watch(files, today));
    return Stream.of("dip", "version")
        .flatMap(rule -> Rule.of(rule).met(findings).stream())
        .toList();
  }

  /** Returns the result of a ready query. */
  public ResultTable ask(String name, int minGroup, LocalDate today) throws Exception {
    var threshold = new Threshold(minGroup);
    var maker = new FiguresMaker(data, BUILT_IN, Policies.of(threshold));
    var query = new Query(data, BUILT_IN, files -> maker.make(files, today), threshold);
    return read(
        today, files -> query.answer(ReadyQuery.named(name).orElseThrow().sql(), files, today));
  }

  private <T> T read(LocalDate today, Archive.Reading<T> reading) throws Exception {
    archive.tidy(
        data.openDays().stream().max(LocalDate::compareTo).orElse(today).plusDays(1),
        Period.ofYears(1));
    return archive.read(today, null, reading);
  }
}
