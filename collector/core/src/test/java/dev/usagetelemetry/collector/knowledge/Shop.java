package dev.usagetelemetry.collector.knowledge;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.KnownComponents;
import dev.usagetelemetry.collector.advisory.Advisories;
import dev.usagetelemetry.collector.advisory.Catalog;
import dev.usagetelemetry.collector.advisory.Osv;
import dev.usagetelemetry.collector.export.FigureMetrics;
import dev.usagetelemetry.collector.figures.Exports;
import dev.usagetelemetry.collector.figures.FiguresMaker;
import dev.usagetelemetry.collector.figures.days.PublicationPolicy;
import dev.usagetelemetry.collector.intake.LabeledMessages;
import dev.usagetelemetry.collector.notice.NoticeDocuments;
import dev.usagetelemetry.collector.page.Page;
import dev.usagetelemetry.collector.query.Query;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.store.Archive;
import dev.usagetelemetry.collector.store.DataFolder;
import dev.usagetelemetry.collector.store.DayFiles;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A product with a component of each kind, and all that a collector can know about it. */
final class Shop {

  static final LocalDate TODAY = LocalDate.of(2026, 11, 27);

  private static final String MESSAGE =
      """
      {"version": "2.0.9", "uptime": "9.01:00:00", "countedFor": "1.00:00:00",
       "configuration": {"engineVersion": "6.1.20", "legacy": false}, "libraries": {"Logger": "2.24.0"},
       "commands": {"Put": 5}, "components": {"netty": "4.1.120", "tomcat": "10.1.40"},
       "environment": {"javaVersion": 21}}
      """;

  /** What the collector says. Each row of {@code query} has the name of its table in "table". */
  record Outputs(
      JsonNode figures, String page, String metrics, List<JsonNode> rows, JsonNode notices) {}

  /** The records by the id of their advisory. */
  final Map<String, String> export = new LinkedHashMap<>();

  final Map<String, String> ownRecords = new LinkedHashMap<>();

  final List<String> lines =
      new ArrayList<>(
          List.of(
              "shop 1.9 2020-01-01 2024-01-01",
              "shop 2.0 2024-01-01 2090-01-01",
              "netty 4.1 2016-01-01 2090-01-01",
              "tomcat 8.5 2016-01-01 2024-01-01",
              "tomcat 10.1 2022-01-01 2090-01-01",
              "tomcat 11.0 2024-01-01 2090-01-01",
              "engine 5.3 2020-01-01 2024-01-01",
              "engine 6.1 2023-01-01 2090-01-01",
              "logger 2 2014-01-01 2090-01-01",
              "parser 1 2014-01-01 2090-01-01",
              "java 8 2014-01-01 2024-01-01",
              "java 21 2023-01-01 2090-01-01"));

  /** What the agents of the flawed services leave out, or cannot read. */
  Consumer<ObjectNode> censor = message -> {};

  boolean isExportGiven = true;
  boolean isOwnFolderGiven = true;
  boolean isExportGivenForShop;
  boolean asksForOptIn;
  boolean losesTheDayOfUses;
  boolean hasSchemaInTime = true;
  boolean hasSchemaAtLast = true;

  private final Path folder;

  Shop(Path folder) {
    this.folder = folder;
    ownRecords.put(
        "ACME-2026-1", Osv.record("ACME-2026-1", "critical", "introduced=2.0.0 fixed=2.0.2"));
    add("CVE-2026-2", "io.netty:netty-handler", "introduced=0 fixed=4.1.60");
    add(
        "CVE-2026-3",
        "org.apache.tomcat.embed:tomcat-embed-core",
        "introduced=11.0.0 fixed=11.0.2");
    add("CVE-2026-4", "com.example:engine", "introduced=6.1.0 fixed=6.1.2");
    add("CVE-2026-5", "com.example:logger", "introduced=2.0.0 fixed=2.15.0");
    add("CVE-2026-6", "com.example:parser", "introduced=0 fixed=1.31.0");
  }

  private void add(String id, String artifact, String events) {
    export.put(id, Osv.about(id, "critical", artifact, events));
  }

  /** Each service has one installation, and is named after its flaw and its place. */
  Outputs publish(List<Flaw> services, int minGroup) throws Exception {
    var data = DataFolder.in(folder.resolve("data"));
    store(services, data, products(hasSchemaInTime));
    var products = products(hasSchemaAtLast);
    var catalog = catalog(products);
    var threshold = new Threshold(minGroup);
    var policy =
        new PublicationPolicy(threshold, null, Advisories.NONE, List.of(), false, minGroup == 1)
            .with(catalog);
    var figures =
        new Archive(data, products)
            .read(
                TODAY, null, files -> new FiguresMaker(data, products, policy).make(files, TODAY));
    var tables =
        Exports.TABLES.stream()
            .map(
                table ->
                    "SELECT to_json(t)::VARCHAR FROM (SELECT '%1$s' AS \"table\", * FROM %1$s) t"
                        .formatted(table.name()))
            .collect(joining(" UNION ALL "));
    var rows =
        new Query(data.scratch(), products, files -> figures, threshold)
            .answer(tables, Map.of(), TODAY)
            .rows();
    var notices =
        NoticeDocuments.of(products, catalog, TODAY, warning -> {})
            .about("shop", List.of("netty", "tomcat"));
    return new Outputs(
        json(Page.json(figures)),
        Page.html(figures),
        FigureMetrics.text(figures),
        rows.stream().map(row -> json((String) row.get(0))).toList(),
        json(notices.orElse("{}")));
  }

  private static JsonNode json(String text) {
    return JsonMapper.shared().readTree(text);
  }

  private void store(List<Flaw> services, DataFolder data, Products products) throws Exception {
    var day = TODAY.minusDays(1);
    var intake = new LabeledMessages(products, day.atTime(12, 0).toInstant(ZoneOffset.UTC));
    var messages = new ArrayList<StoredMessage>();
    var damaged = new ArrayList<StoredMessage>();
    for (var flaw : services) {
      var message = (ObjectNode) json(MESSAGE);
      message
          .putObject("cluster")
          .put("nodeId", "%08d-0000-8000-8000-000000000000".formatted(messages.size() + 1));
      var service = flaw + "-" + messages.size();
      if (losesTheDayOfUses && !flaw.feature().isEmpty()) {
        messages.add(intake.read("shop", service, message.toString()));
        flaw.change.accept(message);
        damaged.add(intake.read("shop", service, message.toString()));
        continue;
      }
      flaw.change.accept(message);
      if (flaw != Flaw.NONE) {
        censor.accept(message);
      }
      messages.add(intake.read("shop", service, message.toString()));
    }
    try (var store = DayFiles.withoutExpiry(data, products)) {
      if (!damaged.isEmpty()) {
        store.store(day.minusDays(1), damaged);
      }
      store.store(day, messages);
    }
    if (!damaged.isEmpty()) {
      try (var files = Files.walk(folder.resolve("data"))) {
        var name = day.minusDays(1).toString();
        for (var file :
            files.filter(each -> each.getFileName().toString().startsWith(name)).toList()) {
          Files.write(file, new byte[20_000]);
        }
      }
    }
  }

  /** The first release has neither the later tokens nor the section "configuration". */
  private Products products(boolean withSecondRelease) throws IOException {
    var second = JsonMapper.shared().readTree(Path.of("src/test/resources/shop.json"));
    second.withObject("/$defs/consent").put("const", asksForOptIn ? "opt-in" : "opt-out");
    var first = second.deepCopy();
    first.withObject("/$defs/release").put("const", "1.0.0");
    first.withObject("/properties").remove("configuration");
    first.withObject("/properties/commands/properties").remove("Later");
    first.withObject("/properties/libraries/properties").remove("Parser");
    var files = new ArrayList<>(List.of(write("first/shop.json", first.toString())));
    if (withSecondRelease) {
      files.add(write("second/shop.json", second.toString()));
    }
    return KnownComponents.with(files);
  }

  private Catalog catalog(Products products) throws IOException {
    var sources = new ArrayList<Advisories.Source>();
    if (isExportGiven) {
      sources.add(new Advisories.Source(null, records("export", export)));
    }
    if (isOwnFolderGiven) {
      sources.add(new Advisories.Source("shop", records("own", ownRecords)));
    }
    if (isExportGivenForShop) {
      sources.add(new Advisories.Source("shop", records("export", export)));
    }
    var lists =
        lines.isEmpty()
            ? List.<Path>of()
            : List.of(write("versions.txt", String.join("\n", lines)));
    return Catalog.read(
        lists, sources, products, TODAY.atStartOfDay().toInstant(ZoneOffset.UTC), warning -> {});
  }

  private Path records(String name, Map<String, String> byId) throws IOException {
    for (var each : byId.entrySet()) {
      write(name + "/" + each.getKey() + ".json", each.getValue());
    }
    return Files.createDirectories(folder.resolve(name));
  }

  private Path write(String name, String text) throws IOException {
    var file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }
}
