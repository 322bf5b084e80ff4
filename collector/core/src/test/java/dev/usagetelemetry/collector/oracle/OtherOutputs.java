package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.number;
import static dev.usagetelemetry.collector.oracle.Verdict.text;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.DoubleNode;

/**
 * Once figures.json is judged, the metrics, the tables of {@code query} and the page must repeat
 * it: each number under the same names as there.
 */
final class OtherOutputs {

  /** Each metric, and the keys that its values have in figures.json. */
  private static final String METRICS =
      """
      nodes nodes
      headline number atMost fewerThan
      trend rows
      history rows
      group_nodes rows
      group_installations installations
      feature_users users
      feature_users_percent percent
      feature_users_percent_at_most percentAtMost
      feature_users_fewer_than fewerThan
      feature_uses_per_day perDay perDayAtMost
      summed overNodes atMost overInstallations
      deprecated_users users
      deprecated_users_fewer_than fewerThan
      deprecated_reporting reporting
      deprecated_not_reporting notReporting
      deprecated_users_percent percent
      deprecated_users_percent_at_most percentAtMost
      deprecated_period_users users
      deprecated_period_users_fewer_than fewerThan
      deprecated_time_counted_percent timeCounted
      exposure count
      exposure_fewer_than fewerThan
      exposure_short_lived shortLived
      advisory_affected count
      fleet_nodes nodes yes no unknown
      fleet_version_nodes nodes
      fleet_insecure_nodes insecure securityUnknown
      fleet_java_nodes nodes
      services count yes no unknown
      unlabeled_nodes unlabeled
      service_advisories advisories
      """;

  /** The columns whose key in figures.json is not their own name. */
  private static final Map<String, List<String>> COLUMNS =
      Map.of(
          "groups.nodes",
          List.of("rows"),
          "_version_percents.percent",
          List.of("rows"),
          "crosses.nodes",
          List.of("rows"),
          "trends.number",
          List.of("rows"),
          "fleet_answers.nodes",
          List.of("nodes", "yes"),
          "fleet_answers.others",
          List.of("no"));

  /** The labels and columns that say what a number is about. */
  private static final List<String> NAMES =
      List.of(
          "headline",
          "chart",
          "series",
          "day",
          "since",
          "field",
          "value",
          "by_value",
          "feature",
          "state",
          "severity",
          "advisory",
          "id",
          "version",
          "java",
          "question",
          "service",
          "support");

  private static final Pattern SAMPLE = Pattern.compile("usage_telemetry_(\\w+)\\{(.*)} (\\S+)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
  private static final Pattern NUMBER = Pattern.compile("\\d+(?:[.,-]\\d+)*");

  private static final Pattern BAR =
      Pattern.compile("<tr><td>.*?</td><td>([\\d,]+)</td><td>([\\d.]+)</td>(?:<td>)?(\\d*)");
  private static final Pattern TABLE =
      Pattern.compile("(?s)data-(?:table|inventory)=\"([^\"]*)\">(.*?)</table>");

  private record Value(String key, double number) {}

  private final Verdict verdict;

  /** The texts around each number in figures.json. */
  private final Map<Value, List<Set<String>>> known = new HashMap<>();

  private final Set<String> written = new HashSet<>();

  OtherOutputs(JsonNode figures, Verdict verdict) {
    this.verdict = verdict;
    collect(figures, Set.of("", "reported", ServiceChecks.NO_LABEL));
  }

  private void collect(JsonNode object, Set<String> outer) {
    var names = new HashSet<>(outer);
    object
        .valueStream()
        .filter(JsonNode::isString)
        .forEach(text -> names.addAll(List.of(text.asString().split(" by "))));
    for (var property : object.properties()) {
      var value = property.getValue();
      note(property.getKey(), value, names);
      for (var part : value.isArray() ? value.values() : List.of(value)) {
        if (part.isObject()) {
          // The answers about services are under the names of their questions.
          var around = new HashSet<>(names);
          if (part.has("unknown")) {
            around.add(property.getKey());
          }
          collect(part, around);
        } else {
          write(part);
        }
      }
    }
    for (var at = 0; at < object.path("rows").size(); at++) {
      var row = object.path("rows").get(at);
      for (var column = 1; column < row.size(); column++) {
        var cell = new HashSet<>(names);
        cell.addAll(
            List.of(
                row.get(0).asString(),
                row.get(0).asString() + "-01",
                object.path("columns").get(column).asString()));
        note("rows", row.get(column), cell);
        for (var key :
            List.of("installations", "installationsPercent", "installationsPercentAtMost")) {
          note(key, object.path(key).path(at), cell);
        }
      }
    }
  }

  private void note(String key, JsonNode value, Set<String> names) {
    if (value.isNumber()) {
      known.computeIfAbsent(new Value(key, value.asDouble()), _ -> new ArrayList<>()).add(names);
    }
  }

  private void write(JsonNode value) {
    value.forEach(this::write);
    NUMBER
        .matcher(value.asString(""))
        .results()
        .forEach(each -> written.add(each.group().replace(",", "")));
  }

  /** The page lacks what {@link FirstScreenChecks} and {@link RiskChecks} have judged on it. */
  void judge(Published published, String page) {
    var keys =
        METRICS
            .lines()
            .map(line -> List.of(line.split(" ")))
            .collect(
                Collectors.toMap(line -> line.getFirst(), line -> line.subList(1, line.size())));
    for (var sample : SAMPLE.matcher(published.metrics()).results().toList()) {
      var labels = JsonMapper.shared().createObjectNode();
      LABEL
          .matcher(sample.group(2))
          .results()
          .forEach(each ->
              labels.put(
                  each.group(1), each.group(2).replaceFirst("\\.(fewer_than|at_most)$", "")));
      if (Set.of("advisories_timestamp_seconds", "support_timestamp_seconds")
          .contains(sample.group(1))) {
        var made = LocalDate.parse(text(published.figures(), "made"));
        verdict.require(
            Long.parseLong(sample.group(3)) == made.toEpochDay() * Server.DAY,
            "files of today are as of",
            sample.group());
      } else if (!sample.group(1).equals("day_timestamp_seconds")
          && !ServiceChecks.ALERTING.matcher(sample.group()).find()) {
        repeats(
            sample.group(1),
            keys.getOrDefault(sample.group(1), List.of()),
            Double.parseDouble(sample.group(3)),
            labels);
      }
    }
    var underscore = Pattern.compile("_(.)");
    for (var row : published.rows()) {
      if (text(row, "table").equals("_days_with_few_nodes")) {
        verdict.exact(
            "the limit of a day with few nodes",
            row.path("fewer_than"),
            published.figures().path("minGroup").asInt());
        continue;
      } else if (text(row, "table").equals("services")) {
        continue; // ServiceChecks holds each of its cells against the world.
      }
      for (var cell : row.properties()) {
        if (cell.getValue().isNumber()) {
          var column = text(row, "table") + "." + cell.getKey();
          var key =
              underscore
                  .matcher(cell.getKey())
                  .replaceAll(each -> each.group(1).toUpperCase(Locale.ROOT));
          repeats(
              column, COLUMNS.getOrDefault(column, List.of(key)), cell.getValue().asDouble(), row);
        }
      }
    }
    page(published, page);
  }

  private void repeats(String output, List<String> keys, double number, JsonNode labels) {
    var names = NAMES.stream().map(name -> text(labels, name)).toList();
    verdict.require(
        keys.stream()
            .flatMap(key -> known.getOrDefault(new Value(key, number), List.of()).stream())
            .anyMatch(around -> around.containsAll(names)),
        output + " " + number + " is not in figures.json",
        labels);
  }

  /**
   * It may compute only lengths of time, the number of unused tokens, the total of its first two
   * headlines, whole percentages, lower bounds of rounded ones, and percentages that add up.
   */
  private void page(Published published, String page) {
    written.add(String.valueOf(total(published)));
    published.figures().findValues("percent").stream()
        .filter(JsonNode::isNumber)
        .mapToDouble(JsonNode::asDouble)
        .forEach(percent ->
            written.addAll(
                List.of("" + (long) Math.floor(percent), "" + (long) Math.ceil(percent))));
    TABLE
        .matcher(page)
        .results()
        .forEach(table -> percentages(table.group(1), table.group(2), published));
    var text =
        page.substring(page.indexOf("<body>"), page.indexOf("<script"))
            .replaceAll(
                "<[^>]*>|&#\\d+;|--min-group 1|at least [\\d.]+%|\\d+ (days?|weeks|with no use)",
                " ");
    NUMBER
        .matcher(text)
        .results()
        .forEach(each ->
            verdict.require(
                written.contains(each.group().replace(",", "")), "only on the page", each.group()));
  }

  /**
   * The percentages in a table of bars follow from its counts. Those of nodes add up to 100, unless
   * a group is hidden or a node can be in several bars.
   */
  private void percentages(String id, String table, Published published) {
    var chart = Oracle.find(published.figures().at("/products/0/charts"), "id", id);
    var bars = BAR.matcher(table).results().toList();
    var counts = bars.stream().mapToDouble(bar -> number(bar.group(1)).asDouble()).sum();
    if (!text(chart, "kind").equals("BARS") && !id.equals("java")) {
      return;
    } else if (table.contains("percent of installations")) {
      for (var bar : bars) {
        // Without ids, each headline is rounded by itself.
        var count = 100 * number(bar.group(1)).asDouble();
        var atMost =
            table.contains(", at most") && !bar.group(3).isEmpty() ? bar.group(3) : bar.group(2);
        var error = text(chart, "words").contains("approximate") ? 5 : 0.1;
        verdict.require(
            Double.parseDouble(bar.group(2)) <= count / (total(published) - 1) + error
                && Double.parseDouble(atMost) >= count / (total(published) + 1) - error,
            "a share of the installations",
            bar.group());
        written.addAll(List.of(bar.group(2), atMost));
      }
    } else if (!table.contains("fewer than")
        && !table.contains(", at most")
        && !id.equals(Component.FIELD)) {
      var sum = 0.0;
      for (var bar : bars) {
        var percent = Double.parseDouble(bar.group(2));
        verdict.percent(
            "a bar on the page",
            DoubleNode.valueOf(percent),
            number(bar.group(1)).asDouble(),
            counts);
        written.add(bar.group(2));
        sum += percent;
      }
      verdict.require(Math.abs(sum - 100) < 1e-6, "a table adds up to " + sum, table);
    }
  }

  private static long total(Published published) {
    var headlines = published.figures().at("/products/0/headlines");
    return Stream.of("installations", "tests")
        .mapToLong(id -> Oracle.find(headlines, "id", id).path("number").asLong(0))
        .sum();
  }
}
