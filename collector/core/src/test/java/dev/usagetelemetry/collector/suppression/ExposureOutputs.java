package dev.usagetelemetry.collector.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.advisory.Osv;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Judges who is exposed by figures.json. No other output may have another number. */
final class ExposureOutputs {

  /** No version of the fleet is written in them. */
  static final String RECORDS =
      Osv.record("CVE-2026-1", "CRITICAL", "introduced=0 fixed=72.0.0")
          + Osv.record("CVE-2026-2", "LOW", "introduced=0 fixed=74.0.0")
          + Osv.record("CVE-2026-3", "", "introduced=75.0.0");

  /** The versions behind each figure. */
  static final Map<String, List<String>> VERSIONS =
      Map.of(
          "affected", List.of("71.1.1", "72.2.2", "73.3.3", "75.5.5"),
          "affected critical", List.of("71.1.1"),
          "affected low", List.of("72.2.2", "73.3.3"),
          "affected unknown", List.of("75.5.5"),
          "unaffected", List.of("74.4.4"),
          "unknown", List.of("absent"),
          "CVE-2026-1 critical", List.of("71.1.1"),
          "CVE-2026-2 low", List.of("71.1.1", "72.2.2", "73.3.3"),
          "CVE-2026-3 unknown", List.of("75.5.5"));

  private static final String SHORT_LIVED = " short-lived";
  private static final Pattern PART = Pattern.compile("(?s)class=\"card exposure\".*?</figure>");
  private static final Pattern COUNT =
      Pattern.compile("<td>(?:fewer than )?(\\d+(?: to \\d+)?(?:% <small>\\d+)?)[^<.]*<");

  private static final Pattern RANGE_OF_STATE =
      Pattern.compile(
          "<tr class=\"(affected|unknown|unaffected)\"><th[^<]*</th><td>(\\d+) to (\\d+)%");

  private final Map<String, Long> counts = new HashMap<>();

  private final JsonNode exposure;

  ExposureOutputs(Judge judge, JsonNode product) {
    this.exposure = product.path("exposure");
    assertThat(product.has("exposure")).isEqualTo(!judge.bars("version").isEmpty());
    for (var key : List.of("groups", "advisories")) {
      for (var row : product.path("exposure").path(key)) {
        if (row.path("count").isNumber()) {
          counts.put(name(row), row.path("count").asLong());
          judge.exposed(
              VERSIONS.getOrDefault(name(row), List.of()),
              row.path("count").asLong(),
              row.path("severity").isNull()
                  ? judge.all()
                  : product.at("/exposure/groups/0/count").asLong());
          var shortLived = row.path("shortLived").asLong(0);
          judge.rounded(
              "short-lived " + name(row),
              shortLived,
              row.path("count").asLong(),
              RandomFleet.Report::isTest,
              _ -> false,
              RandomFleet.LAST,
              RandomFleet.LAST);
          counts.put(name(row) + SHORT_LIVED, shortLived);
        }
        assertThat(row.path("percent").isNumber()).isEqualTo(row.path("count").isNumber());
        assertThat(row.has("id") && row.path("count").asLong(0) == 0).as("an empty row").isFalse();
      }
    }
  }

  /** A row of a table, or the labels of a metric. */
  void repeated(JsonNode row, JsonNode count) {
    assertThat(count.isNumber() ? Long.valueOf(count.asLong()) : null)
        .isEqualTo(counts.get(name(row)));
  }

  void shortLived(JsonNode labels, long count) {
    assertThat(counts).containsEntry(name(labels) + SHORT_LIVED, count);
  }

  /**
   * Each number in its tables is a count, a percentage or a limit of figures.json. Only a state
   * such as "affected" may have a range around its percentage instead.
   */
  void page(String html) {
    var cells =
        PART.matcher(RANGE_OF_STATE.matcher(html).replaceAll(this::asPublished))
            .results()
            .flatMap(part -> COUNT.matcher(part.group()).results())
            .toList();
    var isDrawn =
        !cells.isEmpty()
            || PART.matcher(html).results().anyMatch(part -> part.group().contains("<td>some "));
    assertThat(isDrawn).as("the table is drawn").isEqualTo(!exposure.isMissingNode());
    var known =
        Stream.of("percent", "percentAtMost", "fewerThan", "shortLived")
            .flatMap(key -> exposure.findValues(key).stream())
            .map(value -> value.asString(""))
            .toList();
    cells.forEach(cell -> assertThat(known).contains(cell.group(1).split("\\D+", 0)));
  }

  /** Judges the range of a state, and returns that cell with the numbers of figures.json. */
  private String asPublished(MatchResult row) {
    var state =
        exposure
            .path("groups")
            .valueStream()
            .filter(each -> name(each).equals(row.group(1)))
            .findAny()
            .orElseThrow();
    var percent = state.path("percent").asInt();
    var from = Integer.parseInt(row.group(2));
    var to = Integer.parseInt(row.group(3));
    if (state.has("percentAtMost")) {
      assertThat(List.of(from, to)).containsExactly(percent, state.path("percentAtMost").asInt());
    } else {
      assertThat(percent).isBetween(from, to);
      assertThat(exposure.findValues("percentAtMost"))
          .as("the ranges beside it")
          .anyMatch(JsonNode::isNumber);
    }
    return "<td>" + percent + "%";
  }

  private static String name(JsonNode row) {
    var first =
        row.path("state").stringValue("")
            + row.path("id").stringValue("")
            + row.path("advisory").stringValue("");
    return (first + " " + row.path("severity").stringValue("")).strip();
  }
}
