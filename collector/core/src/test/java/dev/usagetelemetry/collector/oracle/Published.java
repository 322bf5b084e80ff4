package dev.usagetelemetry.collector.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.KnownComponents;
import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.alert.Rule;
import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.figures.Exports;
import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.figures.days.ArchivedDays;
import dev.usagetelemetry.collector.figures.days.Gaps;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.figures.installations.Reporters;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.page.Publication;
import dev.usagetelemetry.collector.population.PackedMessages;
import dev.usagetelemetry.collector.query.Query;
import dev.usagetelemetry.collector.query.ReadyQuery;
import dev.usagetelemetry.collector.release.ReleasedVersions;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.Snapshot;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the collector makes of a world. The truth is counted without any of its code.
 *
 * @param rows of the tables of {@code query}, each with the name of its table in {@code table}
 * @param versions the result of the built-in query {@code versions}, as CSV
 * @param activeNodes the nodes that the figures are made from, which a public page does not state
 */
record Published(
    JsonNode figures,
    String page,
    String metrics,
    List<JsonNode> rows,
    String versions,
    List<String> alerts,
    long activeNodes) {

  /** The jar of another release, to run in place of this build. It takes today from the clock. */
  static final String OTHER_JAR = System.getProperty("oracle.jar", "");

  private static final String CROSSED = "configuration.insecure";
  private static final Map<Boolean, Products> PRODUCTS = new ConcurrentHashMap<>();

  static Published of(World world, Path folder) throws Exception {
    var data = folder.resolve("data");
    var page = folder.resolve("page");
    if (!world.isPosted()) {
      WorldFiles.write(world, data.resolve("world"));
    }
    var schemas = Releases.schemas(world.hasIds(), folder);
    var list = Files.write(folder.resolve("versions.txt"), world.releases().list());
    var osv = Files.writeString(folder.resolve("osv.json"), Releases.ADVISORIES);
    if (!OTHER_JAR.isEmpty()) {
      var process =
          new ProcessBuilder(
              "java",
              "-XX:TieredStopAtLevel=1",
              "-jar",
              OTHER_JAR,
              "publish",
              "--data=" + data,
              "--to=" + page,
              "--schema=" + schemas.getLast(),
              "--versions=" + list,
              "--advisories=world=" + osv,
              "--min-group=" + world.minGroup());
      assertThat(process.inheritIO().start().waitFor()).isZero();
      return read(page, List.of(), "", List.of(), 0);
    }
    if (!PRODUCTS.containsKey(world.hasIds())) {
      PRODUCTS.put(world.hasIds(), KnownComponents.with(schemas));
    }
    var products = PRODUCTS.get(world.hasIds());
    var export = Files.writeString(folder.resolve("export.json"), Component.EXPORT);
    for (var file : List.of(list, osv, export)) {
      Files.setLastModifiedTime(
          file, FileTime.from(world.today().atStartOfDay().toInstant(ZoneOffset.UTC)));
    }
    var sources = List.of(new Advisories.Source("world", osv), new Advisories.Source(null, export));
    var policy =
        new PublicationPolicy(
            new Threshold(world.minGroup()),
            ReleasedVersions.in(List.of(list), products),
            Advisories.in(sources, products, Instant.EPOCH, _ -> {}),
            List.of(CROSSED),
            world.withTests(),
            world.hidesNothing());
    var stored = DataFolder.in(data);
    if (world.isPosted()) {
      WorldFiles.post(world, stored, products);
    }
    var maker = new FiguresMaker(stored, products, policy);
    var archive = new Archive(stored, products);
    var figures = archive.read(world.today(), null, files -> maker.make(files, world.today()));
    var findings = archive.read(world.today(), null, files -> maker.watch(files, world.today()));
    Publication.write(figures, products, List.of(), false, Map.of(), page);
    var sql =
        Exports.TABLES.stream()
            .map(table ->
                "SELECT to_json(t)::VARCHAR FROM (SELECT '%1$s' AS \"table\", * FROM %1$s) t"
                    .formatted(table.name()))
            .collect(Collectors.joining(" UNION ALL "));
    var query = new Query(stored, products, _ -> figures, policy.threshold());
    var rows = query.answer(sql, Snapshot.EMPTY, world.today()).rows();
    var versions = ReadyQuery.named("versions").orElseThrow().sql();
    return read(
        page,
        rows.stream().map(row -> JsonMapper.shared().readTree((String) row.getFirst())).toList(),
        query.answer(versions, Snapshot.EMPTY, world.today()).csv(),
        Stream.of("dip", "version").flatMap(rule -> Rule.of(rule).met(findings).stream()).toList(),
        archive.read(
            world.today(), null, files -> activeNodes(stored, products, files, world, policy)));
  }

  private static long activeNodes(
      DataFolder data, Products products, Snapshot files, World world, PublicationPolicy policy)
      throws SQLException {
    var product = products.named("world");
    var days =
        PackedMessages.byDay(files.filesOf("world")).headMap(world.today(), world.hidesNothing());
    if (days.isEmpty()) {
      return 0;
    }
    try (var connection = DuckDb.inMemory(data.scratch());
        var archived =
            new ArchivedDays(
                connection, data, product, days, Gaps.of(data, product, files, world.today()))) {
      return Reporters.of(product, archived.until(world.today()), policy).active().all().nodes();
    }
  }

  private static Published read(
      Path page, List<JsonNode> rows, String versions, List<String> alerts, long activeNodes)
      throws IOException {
    return new Published(
        JsonMapper.shared().readTree(page.resolve("figures.json")),
        Files.readString(page.resolve("index.html")),
        Files.readString(page.resolve("figures.txt")),
        rows,
        versions,
        alerts,
        activeNodes);
  }
}
