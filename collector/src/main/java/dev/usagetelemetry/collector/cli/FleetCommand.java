package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.fleet.Fleet;
import dev.usagetelemetry.collector.fleet.FleetSender;
import dev.usagetelemetry.collector.fleet.PastDays;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.MessageReader;
import dev.usagetelemetry.collector.intake.UnknownFields;
import dev.usagetelemetry.collector.opensearch.DocumentWriter;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.DayStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command {@code fleet}, which feeds a collector with the messages of a synthetic fleet. */
@Command(
    name = "fleet",
    description = "Sends messages from a synthetic fleet to a collector on this machine.")
final class FleetCommand implements Callable<Integer> {

  private static final List<String> DEFAULT_PRODUCTS = List.of("kafka", "tomcat", "cassandra");

  private static final int PROGRESS_INTERVAL_DAYS = 10;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "1000",
      converter = Bounds.Count.class,
      description =
          "Number of nodes on the first day. Test installations come on top, for some hours each.")
  private int nodes;

  @Option(
      names = "--days",
      paramLabel = "D",
      defaultValue = "1",
      converter = Bounds.Count.class,
      description = "Number of days. With a URL, all of them are sent today, one after another.")
  private int days;

  @Option(
      names = "--to",
      required = true,
      paramLabel = "URL|DIR",
      description =
          "http://127.0.0.1:PORT/, the folder of a collector that is not running, or"
              + " opensearch:URL. Folders and OpenSearch get the days before today.")
  private String to;

  @Mixin private SearchOptions search;

  @Option(
      names = "--products",
      split = ",",
      paramLabel = "ID",
      description = "IDs of the products (those of --schema, or else kafka,tomcat,cassandra).")
  private List<String> ids = List.of();

  @Mixin private ProductOptions known;

  @Option(
      names = "--seed",
      paramLabel = "N",
      defaultValue = "7",
      description = "Each number produces a different fleet.")
  private long seed;

  @Option(
      names = "--write-versions",
      paramLabel = "FILE",
      description = "Writes the synthetic releases to a file for '--versions' of 'publish'.")
  private @Nullable Path versions;

  @Option(
      names = "--for",
      paramLabel = "DURATION",
      defaultValue = "PT10M",
      description = "Stops sending after this time (${DEFAULT-VALUE}).")
  private Duration timeLimit;

  @Override
  public Integer call() throws Exception {
    var products = known.products();
    var named = !ids.isEmpty() ? ids : known.ids().isEmpty() ? DEFAULT_PRODUCTS : known.ids();
    var chosen = named.stream().map(products::named).toList();
    var today = LocalDate.now(Clock.systemUTC());
    var first = today.minusDays(days);
    var fleet = Fleet.of(chosen, nodes, seed, first, today);
    if (versions != null) {
      writeVersions(fleet, chosen, versions);
    }
    if (to.startsWith("http")) {
      var sender = new FleetSender(URI.create(to), timeLimit);
      for (var day = first.plusDays(1); !day.isAfter(today); day = day.plusDays(1)) {
        System.out.println("Answers so far: " + sender.send(fleet, day));
      }
    } else {
      var reader = new MessageReader(products, new UnknownFields(new SimpleMeterRegistry()));
      try (var store = store(products)) {
        new PastDays(reader, store)
            .store(fleet, first, today, day -> printProgress(first.datesUntil(day).count() + 1));
      }
      System.out.printf("Stored %,d nodes for %d days%n", nodes, days);
    }
    return 0;
  }

  private void printProgress(long stored) {
    if (stored % PROGRESS_INTERVAL_DAYS == 0 && stored < days) {
      System.err.printf("Stored %d of %d days%n", stored, days);
    }
  }

  private static void writeVersions(Fleet fleet, List<Product> products, Path to)
      throws IOException {
    var lines = new ArrayList<String>();
    for (var product : products) {
      fleet.releases(product).forEach(release -> lines.add(release.line(product.id())));
    }
    Files.write(to, lines);
  }

  private DayStore store(Products products) throws IOException, NoSuchAlgorithmException {
    if (to.startsWith(SearchOptions.PREFIX)) {
      FleetSender.requireThisMachine(SearchOptions.url(to));
      return new DocumentWriter(search.cluster(to));
    }
    return DayFiles.withoutExpiry(DataFolder.in(Path.of(to)), products);
  }
}
