package dev.usagetelemetry.collector.suppression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.suppression.RandomFleet.Report;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Judges "Can we remove it?" by figures.json. No other output may have another number. */
final class DeprecationOutputs {

  private static final Pattern FEATURE =
      Pattern.compile("(?s)<li data-feature=\"(.*?)\">(.*?)</li>");

  /** Dates, the version of the removal, the size of a bar, the number of weeks. */
  private static final String NO_COUNTS =
      "\\d{4}-\\d\\d-\\d\\d|in 9\\.0\\.|height: \\d+%|\\d+ (weeks|days?)";

  private static final Map<String, String> KEYS =
      Map.of(
          "users",
          "users",
          "fewer_than",
          "fewerThan",
          "users_fewer_than",
          "fewerThan",
          "reporting",
          "reporting",
          "not_reporting",
          "notReporting",
          "percent",
          "percent",
          "users_percent",
          "percent",
          "percent_at_most",
          "percentAtMost",
          "users_percent_at_most",
          "percentAtMost");

  private final JsonNode features;
  private final int minGroup;

  DeprecationOutputs(Judge judge, JsonNode product) {
    this.features = product.path("deprecations");
    this.minGroup = judge.minGroup();
    assertThat(features).hasSize(product.isObject() ? 5 : 0);
    for (var feature : features) {
      var name = feature.path("feature").asString();
      for (var week : spans(feature)) {
        var since = LocalDate.parse(week.path("since").asString());
        var until = LocalDate.parse(week.path("until").asString());
        Predicate<Report> reports = report -> isUsed(name, report) != null;
        Predicate<Report> uses = report -> Boolean.TRUE.equals(isUsed(name, report));
        var reporting = week.path("reporting").asLong(0);
        judge.rounded(
            name + " users", week.path("users").asLong(0), reporting, uses, reports, since, until);
        judge.rounded(
            name + " short-lived",
            week.path("shortLived").asLong(0),
            week.path("users").asLong(0),
            uses.and(Report::isTest),
            _ -> false,
            since,
            until);
        judge.rounded(
            name + " not reporting",
            week.path("notReporting").asLong(0),
            reporting == 0 ? week.path("notReporting").asLong(0) : 0,
            reports.negate(),
            _ -> true,
            since,
            until);
        if (!since.isBefore(RandomFleet.LAST.minusDays(6))) {
          judge.rounded(
              name + " reporting", reporting, judge.all(), reports, _ -> true, since, until);
        }
        var users = week.path("users");
        var isHidden = users.isNull() && week.path("reporting").isNumber();
        if (isHidden && week.path("fewerThan").isNull()) {
          // After a thin day, a zero is published as unknown.
          judge.nobody(name + " has unknown users", uses, since, until);
        } else if (isHidden) {
          judge.limit(week.path("fewerThan").asLong());
        } else {
          assertThat(week.path("fewerThan").isNull()).isTrue();
        }
        if (week.path("percent").isNumber()
            && !week.has("percentAtMost")
            && users.asLong() < reporting) {
          assertThat(week.path("percent").asLong())
              .as("tells no more than the two counts")
              .isEqualTo(Judge.wholePercent(users.asLong(), week.path("reporting").asLong()));
        }
      }
    }
  }

  /** Null if the message does not tell. */
  private static @Nullable Boolean isUsed(String feature, Report report) {
    var field = feature.replace(".Debian", "");
    var value = report.values().get(field.equals("jobs") ? "jobs.Running" : field);
    return value == null
        ? null
        : List.of(true, "Debian").contains(value) || (value instanceof Integer count && count > 0);
  }

  void metric(String name, JsonNode labels, double value) {
    var week = weeks(labels.path("feature").asString()).get(labels.path("weeks_ago").asInt(0));
    assertThat(week.path(KEYS.get(name.replace("deprecated_", ""))).asDouble(-1)).isEqualTo(value);
  }

  void table(JsonNode row) {
    var week =
        weeks(row.path("feature").asString())
            .valueStream()
            .filter(each -> each.path("until").equals(row.path("until")))
            .findFirst()
            .orElseThrow();
    for (var column : row.properties()) {
      if (column.getValue().isNumber()) {
        assertThat(week.path(KEYS.get(column.getKey())).asDouble(-1))
            .isEqualTo(column.getValue().asDouble());
      }
    }
  }

  void page(String html) {
    var items = FEATURE.matcher(html).results().toList();
    assertThat(items).hasSameSizeAs(features);
    for (var item : items) {
      var known = new ArrayList<>(List.of(String.valueOf(minGroup)));
      for (var week : spans(feature(item.group(1)))) {
        week.valueStream().filter(JsonNode::isNumber).map(JsonNode::asString).forEach(known::add);
      }
      var text = item.group(2).replaceAll(NO_COUNTS + "|,", "");
      Pattern.compile("\\d+(\\.\\d)?")
          .matcher(text)
          .results()
          .forEach(number -> assertThat(known).as(text).contains(number.group()));
    }
  }

  void period(String key, JsonNode labels, long value) {
    assertThat(feature(labels.path("feature").asString()).path("periods"))
        .anyMatch(each ->
            each.path("days").asInt() == labels.path("days").asInt()
                && each.path(key).asLong(-1) == value);
  }

  private static List<JsonNode> spans(JsonNode feature) {
    return Stream.concat(feature.path("weeks").valueStream(), feature.path("periods").valueStream())
        .toList();
  }

  private JsonNode weeks(String name) {
    return feature(name).path("weeks");
  }

  private JsonNode feature(String name) {
    return features
        .valueStream()
        .filter(each -> each.path("feature").asString().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
