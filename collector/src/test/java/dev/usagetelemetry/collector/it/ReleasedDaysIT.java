package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.store.DayWriter;
import dev.usagetelemetry.collector.store.StoredMessage;
import dev.usagetelemetry.collector.store.TopicPosition;
import dev.usagetelemetry.collector.store.TopicRecord;
import dev.usagetelemetry.collector.topic.TopicFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The days that a release stored give the same figures in this jar: packed days, the day that was
 * open when the collector stopped, and a list of versions with dates. What its agent posted is
 * still stored. Only a release that stores something in a new way has a folder.
 */
@Tag("full")
class ReleasedDaysIT {

  private static final Path RELEASED = Path.of("src/test/resources/released");

  /** a9317359 counted tests as installations if a product has no ids. */
  private static final String WRONG = "a9317359 tomcat installations";

  /** These counted the nodes that are counted now, so each of their figures stays. */
  private static final Set<String> SAME_NODES = Set.of("1.1.0", "1.2.0", "1.6.1", "1.7.0");

  @TempDir Path temporary;

  static List<Path> releases() throws IOException {
    try (var folders = Files.list(RELEASED)) {
      return folders.sorted().toList();
    }
  }

  static List<Path> releasesThatCountedOtherNodes() throws IOException {
    return releases().stream().filter(release -> !hasSameNodes(release)).toList();
  }

  private static boolean hasSameNodes(Path release) {
    return SAME_NODES.contains(release.getFileName().toString());
  }

  /** What is about the active installations is held against the messages themselves instead. */
  @ParameterizedTest
  @MethodSource("releases")
  void theDaysOfAReleaseGiveTheSameFigures(Path release) throws Exception {
    var today = openDay(release).plusDays(1);
    var data = copyOf(release.resolve("data"));
    var products = publish(release, data, today);
    var isSame = hasSameNodes(release);

    for (var product :
        JsonMapper.shared().readTree(release.resolve("figures.json")).path("products")) {
      var now = sameId(products, product);
      var hasIds = now.path("counted").asString().equals("servers");
      var gainsUses =
          hasIds && product.path("headlines").findValuesAsString("id").contains("tests");
      assertThat(now.path("nodes")).isEqualTo(product.path("nodes"));
      assertThat(now.path("day")).isEqualTo(product.path("day"));
      for (var headline : product.path("headlines")) {
        var id = headline.path("id").asString();
        if (hasIds && id.equals("tests")) {
          continue;
        }
        var shown = sameId(now.path("headlines"), headline);
        var isOfIds = id.equals("installations") && hasIds;
        if (isOfIds) {
          // Releases up to 1.9.0 had the short-lived installations in a second headline.
          var tests =
              product
                  .path("headlines")
                  .valueStream()
                  .filter(each -> each.path("id").asString().equals("tests"));
          var lasting = headline.path("number").asLong();
          var all = lasting + tests.mapToLong(each -> each.path("number").asLong()).sum();
          // Releases that counted other nodes also added up the short-lived ones of all days.
          assertThat(shown.path("number").asLong())
              .as("%s", headline)
              .isBetween(isSame ? all : lasting, all);
        } else if (isSame || id.equals("versions.age")) {
          assertThat(shown.path("number")).as("%s", headline).isEqualTo(headline.path("number"));
        }
      }
      for (var key : List.of("charts", "trends")) {
        for (var chart : product.path(key)) {
          var rows = sameId(now.path(key), chart).path("rows");
          var name =
              String.join(
                  " ",
                  release.getFileName().toString(),
                  product.path("id").asString(),
                  chart.path("id").asString());
          var id = chart.path("id").asString();
          var isOfUses = id.startsWith("daily:") || (isSame && id.startsWith("uses"));
          if (hasIds && id.equals("installations")) {
            for (var at = 0; at < chart.path("rows").size(); at++) {
              assertThat(rows.at("/" + at + "/1").asLong(0))
                  .as("%s, which now has the short-lived ones too", name)
                  .isBetween(
                      chart.at("/rows/" + at + "/1").asLong(0),
                      product.at("/charts/0/rows/" + at + "/1").asLong(0));
            }
          } else if (gainsUses && isOfUses) {
            var usesNow = rows.valueStream().flatMap(JsonNode::valueStream).toList();
            var before = chart.path("rows").valueStream().flatMap(JsonNode::valueStream).toList();
            assertThat(usesNow)
                .as("%s, which now has the uses of short-lived installations too", name)
                .zipSatisfy(before, ReleasedDaysIT::isSameOrMore);
          } else if (isSame && id.equals("configuration.clusterSize")) {
            assertThat(nodes(rows))
                .as("%s, in finer bars", name)
                .isEqualTo(nodes(chart.path("rows")));
          } else if (isSame
              || !(List.of("BARS", "SHARES").contains(chart.path("kind").asString())
                  || name.equals(WRONG))) {
            // Releases up to 1.2.0 left out the days since a release that have no figure.
            var lacksGaps =
                chart.path("kind").asString().equals("CURVE")
                    && chart.path("rows").valueStream().allMatch(ReleasedDaysIT::hasFigure);
            assertThat(rows.valueStream().filter(row -> !lacksGaps || hasFigure(row)))
                .as(name)
                .containsExactlyElementsOf(chart.path("rows"));
          }
        }
      }
      if (!gainsUses) {
        assertThat(usesADay(now)).containsAll(usesADay(product));
      }
      if (!isSame) {
        check(now, release, data, today);
      }
    }
  }

  private static void isSameOrMore(JsonNode now, JsonNode before) {
    if (before.isNumber()) {
      assertThat(now.asDouble()).isGreaterThanOrEqualTo(before.asDouble());
    } else {
      assertThat(now).isEqualTo(before);
    }
  }

  private static long nodes(JsonNode bars) {
    return bars.valueStream().mapToLong(row -> row.get(1).asLong()).sum();
  }

  private static boolean hasFigure(JsonNode row) {
    return row.valueStream().skip(1).anyMatch(JsonNode::isNumber);
  }

  /** Nobody tops up the last day then, so each figure has exactly one right value. */
  @ParameterizedTest
  @MethodSource("releasesThatCountedOtherNodes")
  void aWeekLaterOnlyThoseOfTheLastDayAreActive(Path release) throws Exception {
    var today = openDay(release).plusDays(7);
    var data = copyOf(release.resolve("data"));
    var products = publish(release, data, today);

    assertThat(products).hasSize(2);
    for (var product : products) {
      check(product, release, data, today);
    }
  }

  private static void check(JsonNode product, Path release, Path data, LocalDate today)
      throws Exception {
    var fleet = new ReleasedFleet(data, product.path("id").asString(), openDay(release), today);
    new ReleasedFigures(product, fleet).check();
  }

  /** The products in figures.json. Who is active depends on the day, so the clock is set. */
  private JsonNode publish(Path release, Path data, LocalDate today) throws Exception {
    var page = temporary.resolve("page");
    var command =
        new ArrayList<>(
            List.of(
                "env",
                "TZ=UTC",
                "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1",
                "FAKETIME=@" + today + " 12:00:00",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0"));
    command.addAll(
        RunningCollector.jar("publish", "--data=" + data, "--to=" + page, "--min-group=1"));
    if (Files.exists(release.resolve("versions.txt"))) {
      command.add("--versions=" + release.resolve("versions.txt"));
    }
    if (Files.exists(release.resolve("depot.json"))) {
      command.add("--schema=" + release.resolve("depot.json"));
    }
    var result = RunningCollector.attempt(command);
    assertThat(result.status()).as(result.said()).isZero();
    var figures = JsonMapper.shared().readTree(page.resolve("figures.json"));
    assertThat(figures.path("made").asString()).as("needs faketime").isEqualTo(today.toString());
    return figures.path("products");
  }

  /** The given schema is that of Depot 1.0, which has coreCount and lacks shelfCount. */
  @Test
  void theLabelsSchemasAndDeletionsThatAReleaseHasKeptStillCount() throws Exception {
    var release = RELEASED.resolve("1.1.0");
    var page = temporary.resolve("page");
    RunningCollector.command(
        "publish",
        "--own-fleet",
        "--data=" + copyOf(release.resolve("data")),
        "--schema=" + release.resolve("depot.json"),
        "--to=" + page);

    assertThat(page.resolve("figures.json")).content().contains("\"orders\"", "\"stock\"");
    assertThat(page.resolve("what-we-collect/depot.html"))
        .content()
        .contains("shelfCount")
        .doesNotContain("coreCount");
  }

  /** That store had read nine messages, and the one with the receipt ending in 4 was deleted. */
  @Test
  void aStoreContinuesAtThePlaceOfAReleaseAndKeepsItsDeletions() throws Exception {
    var release = RELEASED.resolve("1.2.0");
    var folder = copyOf(release.resolve("data"));
    var data = DataFolder.in(folder);
    var day = openDay(release);
    var clock = Clock.fixed(day.atStartOfDay(ZoneOffset.UTC).toInstant(), ZoneOffset.UTC);
    try (var store = new TopicFolder(data, new DayWriter(data), clock)) {
      assertThat(store.position())
          .contains(new TopicPosition(Map.of("topic/0", 8L, "topic/1", 1L)));
      store.store(List.of(withReceipt(4, day), withReceipt(20, day)));
    }

    var versions = "SELECT DISTINCT version FROM nodes ORDER BY 1";
    var schema = "--schema=" + release.resolve("depot.json");
    assertThat(
            RunningCollector.command(
                "query", "--data=" + folder, schema, "--min-group=1", versions))
        .contains("2.0.20")
        .doesNotContain("2.0.4");
  }

  private static TopicRecord withReceipt(int number, LocalDate day) {
    var id = new UUID(0x8000, Long.MIN_VALUE + number);
    var body = "{\"version\":\"2.0.%s\",\"receipt\":\"%s\"}".formatted(number, id);
    return new TopicRecord("topic/0", number, day, new StoredMessage("depot", id, body));
  }

  @ParameterizedTest
  @CsvSource({
    "otlp.json, v1/logs, 200",
    "otlp.json, tomcat, 200",
    "cloudevents.json, '', 204",
    "cloudevents.json, tomcat, 204"
  })
  void theRequestsOfAReleasedAgentAreStored(String file, String path, int status) throws Exception {
    var body = Files.readAllBytes(RELEASED.resolve("1.0.0-rc.2/requests").resolve(file));
    var type = file.equals("otlp.json") ? "application/json" : "application/cloudevents+json";
    try (var collector = RunningCollector.start(temporary.resolve("data"), "--min-group", "1")) {
      var answer = collector.post(path, body, "Content-Type", type);
      assertThat(answer.status()).as(answer.body()).isEqualTo(status);

      var product = JsonMapper.shared().readTree(collector.get("/figures.json")).at("/products/0");
      assertThat(product.path("id").stringValue()).isEqualTo("tomcat");
      assertThat(product.path("nodes").intValue()).isEqualTo(1);
    }
  }

  private static LocalDate openDay(Path release) throws IOException {
    try (var files = Files.newDirectoryStream(release.resolve("data"), "*.duckdb.gz")) {
      return LocalDate.parse(
          files.iterator().next().getFileName().toString().replace(".duckdb.gz", ""));
    }
  }

  private static List<String> usesADay(JsonNode product) {
    return product
        .path("uses")
        .valueStream()
        .map(use -> use.path("field") + " " + use.path("perDay"))
        .toList();
  }

  private static JsonNode sameId(JsonNode several, JsonNode one) {
    return several
        .valueStream()
        .filter(each -> each.path("id").equals(one.path("id")))
        .findFirst()
        .orElseThrow();
  }

  /** The open day is packed here, since most of its file is empty. */
  private Path copyOf(Path stored) throws IOException {
    var data = temporary.resolve("data");
    try (var files = Files.walk(stored)) {
      for (var from : files.filter(Files::isRegularFile).toList()) {
        var to = data.resolve(stored.relativize(from).toString().replace(".gz", ""));
        Files.createDirectories(to.getParent());
        try (var in = Files.newInputStream(from)) {
          Files.copy(from.toString().endsWith(".gz") ? new GZIPInputStream(in) : in, to);
        }
      }
    }
    return data;
  }
}
