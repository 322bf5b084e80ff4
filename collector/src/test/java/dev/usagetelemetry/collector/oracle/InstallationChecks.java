package dev.usagetelemetry.collector.oracle;

import static dev.usagetelemetry.collector.oracle.Verdict.installations;
import static dev.usagetelemetry.collector.oracle.Verdict.shares;
import static dev.usagetelemetry.collector.oracle.Verdict.text;

import java.time.LocalDate;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.LongNode;

/** Judges the numbers of installations, which are estimates unless the same ids cover all days. */
final class InstallationChecks {

  /** Of an estimate, besides the square root of the number. */
  private static final double ERROR = 0.05;

  private final Oracle oracle;
  private final World world;
  private final Verdict verdict;
  private final Predicate<Message> isShortLived;

  InstallationChecks(Oracle oracle) {
    this.oracle = oracle;
    this.world = oracle.world;
    this.verdict = oracle.verdict;
    this.isShortLived = world.isShortLived(world.last());
  }

  void headline(JsonNode headline) {
    verdict.require(!headline.has("atMost"), "a range in spite of exact sizes", headline);
    if (world.hasIds()) {
      span("installations", world.last().minusDays(29), world.last(), headline.path("number"));
    } else {
      verdict.require(
          text(headline, "words").contains("starts"),
          "a label that hides what is counted",
          headline);
      day(world.last(), "installations", headline.path("number"));
    }
  }

  /** Together with the others, they are all. */
  void shortLived(JsonNode headline) {
    var others =
        Oracle.find(oracle.product.path("headlines"), "id", "installations").path("number");
    var all = LongNode.valueOf(others.asLong() + headline.path("number").asLong());
    var servers = installations(oracle.everybody, each -> true);
    if (world.hasIds()) {
      span("with tests", world.last().minusDays(29), world.last(), all);
    } else {
      estimate(
          "all installations of a day without ids",
          all,
          servers,
          shares(oracle.everybody, each -> true),
          world.last());
    }
  }

  /** Without ids, it is between those that were up for a day and all starts. */
  void day(LocalDate day, String series, JsonNode shown) {
    var nodes = world.on(day);
    if (world.hasIds()) {
      span(series, day, day, shown);
    } else {
      verdict.between(
          "installations on " + day,
          shown,
          installations(nodes, each -> !each.isYoung()),
          shares(nodes, each -> true));
    }
  }

  void spans(JsonNode chart) {
    var isMonths = text(chart, "id").endsWith("months");
    for (var row : chart.path("rows")) {
      var from = LocalDate.parse(row.get(0).asString() + (isMonths ? "-01" : ""));
      var to = (isMonths ? from.plusMonths(1) : from.plusWeeks(1)).minusDays(1);
      for (var at = 1; at < row.size(); at++) {
        span(chart.path("columns").get(at).asString(), from, to, row.get(at));
      }
    }
  }

  private void span(String series, LocalDate from, LocalDate to, JsonNode shown) {
    var messages = world.during(from, to);
    var all = installations(messages, each -> true);
    var lasting = installations(messages, isShortLived.negate());
    var what = "%s from %s to %s".formatted(series, from, to);
    var truth = series.equals("installations") ? lasting : all;
    switch (series) {
      case "at least" -> verdict.between(what, shown, 0, all);
      case "at most" -> verdict.between(what, shown, all, shares(messages, each -> true));
      case "installations", "with tests" -> {
        if (from.toEpochDay() / 90 == to.toEpochDay() / 90) {
          verdict.exact(what, shown, truth);
        } else {
          estimate(series + " across a change of ids", shown, truth, truth, from);
        }
      }
      default -> verdict.unknown(series);
    }
  }

  static double least(double truth) {
    return truth * (1 - ERROR) - Math.sqrt(truth);
  }

  private void estimate(String kind, JsonNode shown, double from, double to, LocalDate day) {
    verdict.between(kind + ", " + day, shown, least(from), to * (1 + ERROR) + Math.sqrt(to));
    if (shown.isNumber()) {
      verdict.measure(
          kind, Math.max(0, Math.max(from - shown.asDouble(), shown.asDouble() - to)), from);
    }
  }
}
