package dev.usagetelemetry.collector.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.it.ReleasedFleet.Range;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * Holds the figures about the active installations, which releases up to 1.1.0 did not count,
 * against a {@link ReleasedFleet}.
 *
 * @param product as figures.json has it
 */
record ReleasedFigures(JsonNode product, ReleasedFleet fleet) {

  void check() {
    installations();
    product.path("headlines").forEach(this::latest);
    for (var chart : product.path("charts")) {
      if (chart.path("kind").asString().equals("BARS")) {
        bars(chart.path("id").asString(), chart.path("rows"));
      }
    }
    for (var use : product.path("uses")) {
      users(use.path("field").asString(), use, use.path("among").asString());
    }
    for (var feature : product.path("deprecations")) {
      var week = feature.at("/periods/0");
      if (week.path("users").isNumber()) {
        users(feature.path("feature").asString(), week, feature.path("among").asString());
      }
    }
    product.path("trends").forEach(this::trend);
  }

  private void installations() {
    var tests = headline("tests");
    within(
        "installations and tests",
        headline("installations") + tests,
        fleet.installations(_ -> true));
    if (fleet.tests() == fleet.installations(_ -> true).most()) {
      assertThat(tests).as("tests, if nothing else has reported").isZero();
    } else if (product.path("counted").asString().equals("servers")) {
      assertThat(tests).as("tests, which ids make part of the installations").isZero();
      assertThat(
              product
                  .at("/headlines/0/words")
                  .asString()
                  .contains(fleet.tests() + " of them seen on one day only"))
          .isEqualTo(fleet.tests() > 0);
    } else {
      assertThat(tests)
          .as("tests, of which some are taken for restarts")
          .isLessThanOrEqualTo(fleet.tests());
    }
  }

  private long headline(String id) {
    return product
        .path("headlines")
        .valueStream()
        .filter(each -> each.path("id").asString().equals(id))
        .mapToLong(each -> each.path("number").asLong())
        .sum();
  }

  private void latest(JsonNode headline) {
    if (!headline.path("id").asString().equals("versions.latest")) {
      return;
    }
    var words = headline.path("words").asString();
    var versions = List.of(words.replaceFirst(".*: ", "").split(", | or ", -1));
    Predicate<ReleasedMessage> isOlder =
        each -> !versions.contains(each.value("version").asString());
    var inNodes = words.startsWith("of the nodes");
    var older = inNodes ? fleet.nodes(isOlder) : fleet.installations(isOlder);
    var all = inNodes ? fleet.nodes(_ -> true) : fleet.installations(_ -> true);
    within(
        words,
        headline.path("number").asLong(),
        new Range(
            100 - 100.0 * Math.round(older.most()) / Math.round(all.least()),
            100 - 100.0 * Math.round(older.least()) / Math.round(all.most())));
  }

  private void bars(String field, JsonNode rows) {
    var names = rows.valueStream().map(row -> row.get(0).asString()).toList();
    for (var row : rows) {
      var bar = row.get(0).asString();
      Predicate<ReleasedMessage> isIn =
          each ->
              bar.equals("other")
                  ? names.stream().noneMatch(name -> each.isIn(field, name))
                  : each.isIn(field, bar);
      within(field + " " + bar, row.get(1).asLong(), fleet.nodes(isIn));
    }
    if (!field.equals("components")) {
      within(
          "all bars of " + field,
          rows.valueStream().mapToLong(row -> row.get(1).asLong()).sum(),
          fleet.nodes(_ -> true));
    }
  }

  /** Restarts can make the busiest day larger than the active nodes, which bound its users. */
  private void users(String field, JsonNode figure, String among) {
    Predicate<ReleasedMessage> uses = each -> each.uses(field);
    var most = among.equals("nodes") ? fleet.busiest(uses) : fleet.users(uses);
    var active = Math.min(1, fleet.nodes(_ -> true).least() / fleet.busiest(_ -> true));
    within(
        "users of " + field,
        figure.path("users").asLong(),
        new Range(among.equals("nodes") ? most * active : most, most));
  }

  private void trend(JsonNode chart) {
    var field = chart.path("id").asString().replace("trend:", "");
    for (var row : chart.path("rows")) {
      var nodes = fleet.on(LocalDate.parse(row.get(0).asString()));
      for (var at = 1; at < row.size(); at++) {
        var line = chart.path("columns").get(at).asString();
        var truth =
            nodes.stream().filter(each -> each.isIn(field, line) || each.uses(field + "." + line));
        assertThat(row.get(at).asLong(0))
            .as("%s %s in %s", field, line, row)
            .isEqualTo(truth.count());
      }
    }
  }

  private void within(String what, long shown, Range truth) {
    assertThat(shown)
        .as("%s: %s", product.path("id"), what)
        .isBetween(Math.round(truth.least()), Math.round(truth.most()));
  }
}
