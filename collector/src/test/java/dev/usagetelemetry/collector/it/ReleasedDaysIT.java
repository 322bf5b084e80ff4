package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
 * still stored.
 */
@Tag("full")
class ReleasedDaysIT {

  private static final Path RELEASED = Path.of("src/test/resources/released");

  /** a9317359 counted tests as installations if a product has no ids, and the tests of a month. */
  private static final Set<String> WRONG = Set.of("tomcat installations", "kafka tests");

  /** In this release's days, all active nodes are in the last day, so its bars stay exact. */
  private static final String SAME_NODES = "1.1.0";

  @TempDir Path temporary;

  static List<Path> releases() throws IOException {
    try (var folders = Files.list(RELEASED)) {
      return folders.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theDaysOfAReleaseGiveTheSameFigures(Path release) throws Exception {
    var data = copyOf(release.resolve("data"));
    var page = temporary.resolve("page");
    var words =
        new ArrayList<>(List.of("publish", "--data=" + data, "--to=" + page, "--min-group=1"));
    if (Files.exists(release.resolve("versions.txt"))) {
      words.add("--versions=" + release.resolve("versions.txt"));
    }
    if (Files.exists(release.resolve("depot.json"))) {
      words.add("--schema=" + release.resolve("depot.json"));
    }
    RunningCollector.command(words.toArray(String[]::new));
    var figures = JsonMapper.shared().readTree(page.resolve("figures.json").toFile());
    var expected = JsonMapper.shared().readTree(release.resolve("figures.json").toFile());

    for (var product : expected.path("products")) {
      var now = sameId(figures.path("products"), product);
      assertThat(now.path("nodes")).isEqualTo(product.path("nodes"));
      assertThat(now.path("day")).isEqualTo(product.path("day"));
      for (var headline : unchanged(product, "headlines")) {
        var number = sameId(now.path("headlines"), headline).path("number");
        if (headline.path("id").asString().equals("versions.latest")) {
          // This share is of all active installations, which the release did not count.
          assertThat(number.asInt(-1)).as("%s", headline).isBetween(1, 100);
        } else {
          assertThat(number).as("%s", headline).isEqualTo(headline.path("number"));
        }
      }
      for (var chart : unchanged(product, "charts")) {
        var rows = sameId(now.path("charts"), chart).path("rows");
        if (!release.endsWith(SAME_NODES)
            && List.of("BARS", "SHARES").contains(chart.path("kind").asString())) {
          assertNoBarHasShrunk(chart, rows);
        } else {
          assertThat(rows).as("%s", chart.path("title")).isEqualTo(chart.path("rows"));
        }
      }
    }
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

  /** The active nodes include all that a release counted, so a bar can only grow. */
  private static void assertNoBarHasShrunk(JsonNode released, JsonNode rows) {
    for (var bar : released.path("rows")) {
      if (!bar.get(0).asString().equals("other")) {
        assertThat(rows.valueStream().filter(row -> row.get(0).equals(bar.get(0))).toList())
            .as("%s: %s", released.path("title"), bar)
            .singleElement()
            .matches(row -> row.get(1).asLong(-1) >= bar.get(1).asLong(0), "has not shrunk");
      }
    }
  }

  private static String name(JsonNode product, JsonNode figure) {
    return product.path("id").asString() + " " + figure.path("id").asString();
  }

  private static List<JsonNode> unchanged(JsonNode product, String figures) {
    return product
        .path(figures)
        .valueStream()
        .filter(each -> !WRONG.contains(name(product, each)))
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
