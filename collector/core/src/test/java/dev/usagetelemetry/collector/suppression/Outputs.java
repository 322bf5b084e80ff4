package dev.usagetelemetry.collector.suppression;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.usagetelemetry.collector.suppression.Judge.Over;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.LongNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads each output as its users get it, and hands every figure in it to a {@link Judge}. */
final class Outputs {

  /** All rows of all tables of figures, each with the name of its table. */
  static final String QUERY =
      Stream.of(
              "products",
              "headlines",
              "groups",
              "uses",
              "totals",
              "crosses",
              "changes",
              "trends",
              "deprecations",
              "exposure",
              "advisories",
              "fleet_answers",
              "fleet_versions",
              "fleet_java")
          .map(table -> "SELECT '%1$s', to_json(t)::VARCHAR FROM %1$s t".formatted(table))
          .collect(Collectors.joining(" UNION ALL "));

  private static final Pattern METRIC = Pattern.compile("usage_telemetry_(\\w+)\\{(.*)} (\\S+)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
  private static final Pattern TABLE = Pattern.compile("(?s)data-table=\"([^\"]*)\">(.*?)</table>");
  private static final Pattern UNDRAWN =
      Pattern.compile("data-name=\"([^\"]*)\".*\\s*<p class=\"undrawn\"");
  private static final Pattern CELL = Pattern.compile("(?<!<tr>)<td>([^<]+)</td>");
  private static final Pattern HEADLINE =
      Pattern.compile("data-headline=\"([^\"]*)\"><b>([\\d,]+)");

  private final Judge judge;

  /** The last day with a figure in each chart. The metric {@code trend} does not state it. */
  private final Map<String, LocalDate> lastDays = new HashMap<>();

  private final ExposureOutputs exposure;
  private final DeprecationOutputs deprecations;

  Outputs(Judge judge, JsonNode product) {
    this.judge = judge;
    this.exposure = new ExposureOutputs(judge, product);
    this.deprecations = new DeprecationOutputs(judge, product);
    for (var chart : product.path("charts")) {
      for (var row : chart.path("rows")) {
        if (List.of("LINE", "STACK").contains(text(chart, "kind"))
            && row.valueStream().anyMatch(JsonNode::isNumber)) {
          lastDays.put(text(chart, "id"), day(row));
        }
      }
    }
  }

  /** A product in figures.json. */
  void json(JsonNode product) {
    ifShown(product.path("nodes"), judge::product);
    for (var headline : product.path("headlines")) {
      headline(text(headline, "id"), headline.path("number"), headline.path("atMost"));
    }
    product.path("changes").forEach(change -> judge.change(change.asString()));
    for (var use : product.path("uses")) {
      use(text(use, "field"), use.path("users"), use.path("perDay"), use.path("perDayAtMost"));
    }
    for (var total : product.path("totals")) {
      total(total, total.path("overNodes"), total.path("atMost"), total.path("overInstallations"));
    }
    product.path("crosses").forEach(this::cross);
    product.path("trends").forEach(this::fieldTrend);
    for (var chart : product.path("charts")) {
      var id = text(chart, "id");
      for (var at = 0; at < chart.path("rows").size(); at++) {
        row(chart, chart.path("rows").get(at), chart.path("installations").path(at));
      }
      if (text(chart, "kind").equals("BARS")) {
        var shown = judge.bars(id).values().stream().mapToLong(Long::longValue).sum();
        assertThat(
                id.equals("components")
                    || judge.isApproximate(id)
                    || shown
                        == (judge.countsInstallations(id)
                            ? judge.total()
                            : product.path("nodes").asLong()))
            .as("no rest beside %s", id)
            .isTrue();
      }
      if (text(chart, "words").contains("Sum over nodes")) {
        assertThat(product.path("totals").findValuesAsString("field")).contains(id);
      }
    }
  }

  private void row(JsonNode chart, JsonNode row, JsonNode installations) {
    var id = text(chart, "id");
    var name = row.get(0).asString();
    if (id.equals("uses:all")) {
      bar(chart, name, row);
    } else if (id.equals("uses-of:logins")) {
      bar(chart, "logins." + name, row);
    } else if (id.equals("jobs")) {
      group(id, name, row.get(1), installations);
      ifShown(row.get(3), sum -> judge.total("jobs." + name, "", Over.NODES, sum));
      ifShown(row.get(4), sum -> judge.total("jobs." + name, "", Over.COARSE_NODES, sum));
    } else if (List.of("BARS", "SHARES").contains(text(chart, "kind"))) {
      group(id, name, row.get(1), installations);
      if (id.equals("clients")) {
        ifShown(row.get(3), sum -> judge.total(id, name, Over.NODES, sum));
        ifShown(row.get(4), sum -> judge.total(id, name, Over.COARSE_NODES, sum));
      }
    } else {
      for (var column = 1; column < row.size(); column++) {
        var series = chart.path("columns").get(column).asString();
        if (id.equals("versions.spread")) {
          ifShown(row.get(column), percent -> judge.spread(series, row.get(0).asLong(), percent));
        } else {
          var day = day(row);
          ifShown(row.get(column), number -> judge.trend(id, series, day, number));
        }
      }
    }
  }

  private void bar(JsonNode chart, String feature, JsonNode row) {
    if (text(chart, "words").contains("lower bound")) {
      ifShown(row.get(1), bound -> judge.lowerBoundOfUsers(feature, bound));
      use(feature, MissingNode.getInstance(), row.get(3), row.get(4));
    } else {
      use(feature, row.get(1), row.get(3), row.get(4));
    }
  }

  private void fieldTrend(JsonNode chart) {
    var field = text(chart, "id").replace("trend:", "");
    for (var row : chart.path("rows")) {
      for (var column = 1; column < row.size(); column++) {
        var series = chart.path("columns").get(column).asString();
        ifShown(row.get(column), nodes -> judge.fieldTrend(field, series, day(row), nodes));
      }
    }
  }

  private void cross(JsonNode cross) {
    var fields = text(cross, "id").split(" by ", 2);
    for (var row : cross.path("rows")) {
      for (var column = 1; column < row.size(); column++) {
        var by = cross.path("columns").get(column).asString();
        ifShown(
            row.get(column),
            nodes -> judge.cross(fields[0], row.get(0).asString(), fields[1], by, nodes));
      }
    }
  }

  /**
   * The page draws from a part of figures.json. Its tables must have no other numbers than that.
   */
  void page(String html, String all) {
    var json = html.replaceFirst("(?s).*?id=\"figures\">(.*?)</script>.*", "$1");
    requirePart(JsonMapper.shared().readTree(json), JsonMapper.shared().readTree(all));
    exposure.page(html);
    deprecations.page(html);
    HEADLINE
        .matcher(html)
        .results()
        .forEach(
            each -> judge.headline(each.group(1), Long.parseLong(each.group(2).replace(",", ""))));
    var tables = new HashMap<String, List<String>>();
    for (var table : TABLE.matcher(html).results().toList()) {
      tables.put(
          table.group(1),
          CELL.matcher(table.group(2))
              .results()
              .map(cell -> cell.group(1).replace(",", ""))
              .toList());
    }
    var expected = new HashMap<String, List<String>>();
    for (var chart : JsonMapper.shared().readTree(json).at("/products/0/charts")) {
      var cells = new ArrayList<JsonNode>();
      for (var at = 0; at < chart.path("rows").size(); at++) {
        chart.path("rows").get(at).valueStream().skip(1).forEach(cells::add);
      }
      expected.put(
          text(chart, "id"),
          cells.stream()
              .filter(cell -> cell.isNumber() || cell.isString())
              .map(JsonNode::asString)
              .filter(cell -> !cell.isEmpty())
              .toList());
    }
    UNDRAWN.matcher(html).results().forEach(chart -> expected.remove(chart.group(1)));
    assertThat(tables).isEqualTo(expected);
  }

  /** Only charts may differ, and each row of one has cells of one row of the original. */
  private static void requirePart(JsonNode part, JsonNode all) {
    if (all.at("/products/0") instanceof ObjectNode product) {
      for (var key : List.of("charts", "trends", "crosses")) {
        var charts = product.remove(key);
        for (var chart : part.withObject("/products/0").remove(key)) {
          var original =
              charts
                  .valueStream()
                  .filter(each -> each.path("id").equals(chart.path("id")))
                  .findAny();
          chart.path("rows").forEach(row -> requireRow(chart, row, original.orElseThrow()));
        }
      }
    }
    assertThat(part).isEqualTo(all);
  }

  /** The page computes a bar's percentages from its counts, so they reveal nothing more. */
  private static void requireRow(JsonNode chart, JsonNode row, JsonNode original) {
    var cells =
        IntStream.range(1, row.size())
            .filter(at ->
                !text(chart, "kind").equals("BARS")
                    || !chart.path("columns").get(at).asString().startsWith("percent"))
            .mapToObj(row::get)
            .filter(JsonNode::isNumber)
            .toList();
    var rows = original.path("rows");
    assertThat(
            cells.isEmpty()
                || IntStream.range(0, rows.size())
                    .anyMatch(at ->
                        Stream.concat(
                                rows.get(at).valueStream(),
                                Stream.of(original.path("installations").path(at)))
                            .toList()
                            .containsAll(cells)))
        .as("%s is in %s", row, original)
        .isTrue();
  }

  /** The lines of figures.txt. */
  void metrics(String text) {
    for (var line : text.lines().filter(each -> !each.startsWith("#")).toList()) {
      var metric = METRIC.matcher(line);
      assertThat(metric.matches()).as(line).isTrue();
      var labels = JsonMapper.shared().createObjectNode();
      LABEL
          .matcher(metric.group(2))
          .results()
          .forEach(each -> labels.put(each.group(1), each.group(2)));
      metric(metric.group(1), labels, Double.parseDouble(metric.group(3)), text);
    }
  }

  private void metric(String name, JsonNode labels, double value, String all) {
    var number = Math.round(value);
    var field = text(labels, "field");
    var chart = text(labels, "chart");
    var isUpper = text(labels, "bound").equals("upper");
    switch (name) {
      case "day_timestamp_seconds" -> {}
      case "nodes" -> judge.product(number);
      case "headline" -> judge.headline(text(labels, "headline"), number);
      case "history" ->
          judge.trend(chart, text(labels, "series"), LocalDate.parse(text(labels, "day")), number);
      case "trend" ->
          judge.trend(chart, text(labels, "series"), requireNonNull(lastDays.get(chart)), number);
      case "group_nodes" -> judge.group(field, text(labels, "value"), number);
      case "group_installations" -> judge.installations(field, text(labels, "value"), number);
      case "feature_users" -> judge.users(field, number);
      case "feature_users_percent", "feature_users_percent_at_most" ->
          assertThat(all).contains("feature_users{product=\"job-mq\",field=\"" + field);
      case "feature_uses_per_day" -> judge.usesPerDay(field, number, isUpper);
      case "summed" -> {
        var over = text(labels, "over").equals("nodes") ? Over.NODES : Over.INSTALLATIONS;
        judge.total(field, text(labels, "version"), isUpper ? Over.COARSE_NODES : over, number);
      }
      case "deprecated_users",
          "deprecated_users_fewer_than",
          "deprecated_reporting",
          "deprecated_not_reporting",
          "deprecated_users_percent",
          "deprecated_users_percent_at_most" ->
          deprecations.metric(name, labels, value);
      case "exposure", "advisory_affected" -> exposure.repeated(labels, LongNode.valueOf(number));
      case "exposure_short_lived" -> exposure.shortLived(labels, number);
      case "exposure_fewer_than",
          "feature_users_fewer_than",
          "deprecated_period_users_fewer_than" ->
          judge.limit(number);
      case "deprecated_period_users" -> deprecations.period("users", labels, number);
      case "deprecated_time_counted_percent" -> deprecations.period("timeCounted", labels, number);

      case "advisories_timestamp_seconds", "support_timestamp_seconds" ->
          assertThat(labels.propertyNames())
              .as("it is about a file, and no message")
              .containsExactly("source");
      default -> fail("unknown metric " + name);
    }
  }

  /** A row of {@link #QUERY}. */
  void table(String table, JsonNode row) {
    var field = text(row, "field");
    switch (table) {
      case "products" -> ifShown(row.path("nodes"), judge::product);
      case "headlines" -> headline(text(row, "headline"), row.path("number"), row.path("at_most"));
      case "groups" ->
          group(field, text(row, "value"), row.path("nodes"), row.path("installations"));
      case "uses" ->
          use(field, row.path("users"), row.path("per_day"), row.path("per_day_at_most"));
      case "totals" ->
          total(row, row.path("over_nodes"), row.path("at_most"), row.path("over_installations"));
      case "crosses" ->
          ifShown(
              row.path("nodes"),
              nodes ->
                  judge.cross(
                      field,
                      text(row, "value"),
                      text(row, "by_field"),
                      text(row, "by_value"),
                      nodes));
      case "changes" -> judge.change(text(row, "words"));
      case "trends" ->
          judge.trend(
              text(row, "chart"),
              text(row, "series"),
              LocalDate.parse(text(row, "since")),
              row.path("number").asLong());
      case "deprecations" -> deprecations.table(row);
      case "exposure", "advisories" -> exposure.repeated(row, row.path("count"));
      default -> fail("unknown table " + table);
    }
  }

  private void headline(String id, JsonNode number, JsonNode atMost) {
    ifShown(number, shown -> judge.headline(id, shown));
    ifShown(atMost, upper -> judge.headline(id + ".at_most", upper));
  }

  private void group(String field, String value, JsonNode nodes, JsonNode installations) {
    assertThat(nodes.isNumber() && installations.isNumber())
        .as("both units in %s", field)
        .isFalse();
    ifShown(nodes, count -> judge.group(field, value, count));
    ifShown(installations, count -> judge.installations(field, value, count));
  }

  private void use(String field, JsonNode users, JsonNode perDay, JsonNode atMost) {
    ifShown(users, count -> judge.users(field, count));
    ifShown(perDay, sum -> judge.usesPerDay(field, sum, false));
    ifShown(atMost, sum -> judge.usesPerDay(field, sum, true));
  }

  private void total(JsonNode of, JsonNode overNodes, JsonNode atMost, JsonNode overInstallations) {
    var field = text(of, "field");
    var version = text(of, "version");
    ifShown(overNodes, sum -> judge.total(field, version, Over.NODES, sum));
    ifShown(atMost, sum -> judge.total(field, version, Over.COARSE_NODES, sum));
    ifShown(overInstallations, sum -> judge.total(field, version, Over.INSTALLATIONS, sum));
  }

  /** A month stands for its first day. */
  private static LocalDate day(JsonNode row) {
    return LocalDate.parse((row.get(0).asString() + "-01").substring(0, "2026-11-01".length()));
  }

  private static void ifShown(JsonNode cell, LongConsumer check) {
    if (cell.isNumber()) {
      check.accept(Math.round(cell.asDouble()));
    }
  }

  private static String text(JsonNode parent, String key) {
    return parent.path(key).isString() ? parent.path(key).asString() : "";
  }
}
