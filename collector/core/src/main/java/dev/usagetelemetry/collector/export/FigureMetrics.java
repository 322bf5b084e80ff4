package dev.usagetelemetry.collector.export;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.figures.DeprecatedFeature;
import dev.usagetelemetry.collector.figures.Exposure;
import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Figures.Chart;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.Figures.Total;
import dev.usagetelemetry.collector.figures.Figures.Use;
import dev.usagetelemetry.collector.figures.FixSpread;
import dev.usagetelemetry.collector.figures.Inventory;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The figures in Prometheus's text format: every number that the page shows for the last day. What
 * the page hides is missing here too.
 *
 * <p>Prometheus's own writer sorts the labels and writes {@code 90.0} for 90. That would break the
 * scripts that read figures.txt by the line, so the lines are written here.
 */
public final class FigureMetrics {

  private static final String PREFIX = "usage_telemetry_";

  /** Prometheus has no past right after its setup, so a dashboard takes these from the labels. */
  private static final Set<String> WITH_HISTORY =
      Set.of("nodes", "installations", "versions", FixSpread.CHART);

  private static final int HISTORY_DAYS = 60;

  /** The lines of each metric have to be together. */
  private final Map<String, StringBuilder> metrics = new LinkedHashMap<>();

  private FigureMetrics() {
    declare("day_timestamp_seconds", "The beginning of the day that the figures are about");
    declare("nodes", "Nodes that reported on that day");
    declare("headline", "A number at the top of the page, such as installations in a month");
    declare("trend", "The last number of each line of a chart over time");
    declare("group_nodes", "Nodes with a value in a field");
    declare("group_installations", "Installations with a value in a field");
    declare(
        "history",
        "The numbers of the last 60 days in the charts of nodes, installations, versions and fixes");
    declare("feature_users", "Installations, or nodes, that use a feature at all");
    declare("feature_users_percent", "The same as a share of those that count the feature");
    declare("feature_uses_per_day", "Uses of a feature on that day, over the whole fleet");
    declare("summed", "The sum of a count over the nodes or installations of that day");
    declare("deprecated_users", "Installations, or nodes, that use a deprecated feature");
    declare("deprecated_users_fewer_than", "In place of that number, if they are too few");
    declare("deprecated_reporting", "Those whose messages tell whether they use it");
    declare("deprecated_not_reporting", "Those whose messages do not");
    declare("deprecated_users_percent", "The users as a share of those that tell, week by week");
    declare("exposure", "Installations, or nodes, by the most severe advisory of their version");
    declare("advisory_affected", "Installations, or nodes, whose version an advisory affects");
    declare("fleet_nodes", "Nodes of all products, by their answer to a question");
    declare("fleet_version_nodes", "Nodes that run a version, by itself or inside another product");
    declare("fleet_insecure_nodes", "Of these, the ones that are insecure or do not tell");
    declare("fleet_java_nodes", "Nodes of all products on a release of Java");
  }

  /** All products. */
  public static String text(Figures figures) {
    var metrics = new FigureMetrics();
    figures.products().forEach(metrics::add);
    Optional.ofNullable(figures.inventory()).ifPresent(metrics::inventory);
    return String.join("", metrics.metrics.values());
  }

  private void declare(String name, String help) {
    var lines = new StringBuilder();
    lines.append("# HELP %s%s %s.\n".formatted(PREFIX, name, help));
    lines.append("# TYPE %s%s gauge\n".formatted(PREFIX, name));
    metrics.put(name, lines);
  }

  private void add(ProductFigures product) {
    var day = product.day().atStartOfDay(ZoneOffset.UTC).toEpochSecond();
    line("day_timestamp_seconds", day, List.of("product", product.id()));
    put("nodes", product.nodes(), "product", product.id());
    for (var headline : product.headlines()) {
      put("headline", headline.number(), "product", product.id(), "headline", headline.id());
      var atMost = headline.atMost();
      if (atMost != null) {
        put("headline", atMost, "product", product.id(), "headline", headline.id() + ".at_most");
      }
    }
    for (var chart : product.charts()) {
      if (chart.hasGroups()) {
        groups(product, chart);
      } else {
        trend(product, chart);
      }
    }
    product.uses().forEach(use -> use(product.id(), use));
    product.totals().forEach(total -> total(product.id(), total));
    product.deprecations().forEach(feature -> deprecated(product.id(), feature));
    Optional.ofNullable(product.exposure()).ifPresent(each -> exposure(product.id(), each));
  }

  private void deprecated(String product, DeprecatedFeature feature) {
    var of = List.of("product", product, "feature", feature.feature(), "among", feature.among());
    put("deprecated_users", feature.lately().users(), of);
    put("deprecated_users_fewer_than", feature.lately().fewerThan(), of);
    put("deprecated_reporting", feature.lately().reporting(), of);
    put("deprecated_not_reporting", feature.lately().notReporting(), of);
    for (var ago = 0; ago < feature.weeks().size(); ago++) {
      var labels = and(of, "weeks_ago", String.valueOf(ago));
      put("deprecated_users_percent", feature.weeks().get(ago).percent(), labels);
    }
  }

  private void exposure(String product, Exposure exposure) {
    var of = List.of("product", product, "among", exposure.among());
    for (var group : exposure.groups()) {
      var severity = group.severity() == null ? "" : group.severity().word();
      put("exposure", group.count(), and(of, "state", group.state().word(), "severity", severity));
    }
    for (var each : exposure.advisories()) {
      var labels = and(of, "advisory", each.id(), "severity", each.severity().word());
      put("advisory_affected", each.count(), labels);
    }
  }

  private void inventory(Inventory inventory) {
    put("fleet_nodes", inventory.nodes(), "question", "reported", "answer", "yes");
    put("fleet_nodes", inventory.unrecognized(), "question", "unrecognized", "answer", "yes");
    for (var answer : inventory.answers()) {
      var question = answer.question().id();
      put("fleet_nodes", answer.yes(), "question", question, "answer", "yes");
      put("fleet_nodes", answer.no(), "question", question, "answer", "no");
      put("fleet_nodes", answer.unknown(), "question", question, "answer", "unknown");
    }
    for (var item : inventory.versions()) {
      var inside = Objects.toString(item.inside(), "");
      var of = List.of("product", item.product(), "inside", inside, "version", item.version());
      var labels =
          and(of, "java", Objects.toString(item.java(), ""), "support", item.support().word());
      put("fleet_version_nodes", item.nodes(), labels);
      put("fleet_insecure_nodes", item.insecure(), and(labels, "answer", "yes"));
      put("fleet_insecure_nodes", item.securityUnknown(), and(labels, "answer", "unknown"));
    }
    for (var java : inventory.java()) {
      put(
          "fleet_java_nodes",
          java.nodes(),
          "java",
          java.version(),
          "support",
          java.support().word());
    }
  }

  private void use(String product, Use use) {
    var field = use.field();
    put("feature_users", use.users(), "product", product, "field", field, "among", use.among());
    put(
        "feature_users_percent",
        use.percent(),
        "product",
        product,
        "field",
        field,
        "among",
        use.among());
    put("feature_uses_per_day", use.perDay(), "product", product, "field", field, "bound", "lower");
    put(
        "feature_uses_per_day",
        use.perDayAtMost(),
        "product",
        product,
        "field",
        field,
        "bound",
        "upper");
  }

  private void total(String product, Total total) {
    var of = List.of("product", product, "field", total.field(), "version", total.version());
    put("summed", total.overNodes(), and(of, "over", "nodes", "bound", "lower"));
    put("summed", total.atMost(), and(of, "over", "nodes", "bound", "upper"));
    put("summed", total.overInstallations(), and(of, "over", "installations", "bound", "lower"));
  }

  private static List<String> and(List<String> labels, String... more) {
    return Stream.concat(labels.stream(), Stream.of(more)).toList();
  }

  private void groups(ProductFigures product, Chart chart) {
    for (var at = 0; at < chart.rows().size(); at++) {
      var row = chart.rows().get(at);
      var labels = List.of("product", product.id(), "field", chart.id(), "value", row.name());
      put("group_nodes", row.figure(1), labels);
      var installations = at < chart.installations().size() ? chart.installations().get(at) : null;
      if (installations != null) {
        put("group_installations", installations, labels);
      }
    }
  }

  private void trend(ProductFigures product, Chart chart) {
    var points = Point.of(chart);
    var last = points.stream().map(Point::since).max(LocalDate::compareTo);
    for (var point : points) {
      var labels = List.of("product", product.id(), "chart", chart.id(), "series", point.series());
      if (last.filter(point.since()::equals).isPresent()) {
        put("trend", point.figure(), labels);
      }
      if (WITH_HISTORY.contains(chart.id())
          && point.since().isAfter(product.day().minusDays(HISTORY_DAYS))) {
        put("history", point.figure(), and(labels, "day", point.since().toString()));
      }
    }
  }

  private void put(String name, @Nullable Figure value, String... labels) {
    put(name, value, List.of(labels));
  }

  /**
   * Adds a line, unless its value is hidden.
   *
   * @param labels names and values in turns
   */
  private void put(String name, @Nullable Figure value, List<String> labels) {
    if (value != null) {
      line(name, value.number(), labels);
    }
  }

  private void line(String name, Number value, List<String> labels) {
    var line = new StringBuilder(PREFIX).append(name).append('{');
    for (var at = 0; at < labels.size(); at += 2) {
      line.append(at == 0 ? "" : ",").append(labels.get(at));
      line.append("=\"").append(escaped(labels.get(at + 1))).append('"');
    }
    line.append("} ").append(number(value)).append('\n');
    requireNonNull(metrics.get(name), name).append(line);
  }

  private static String number(Number value) {
    var number = value.doubleValue();
    return number == Math.rint(number) ? String.valueOf(value.longValue()) : String.valueOf(number);
  }

  /** Escapes what ends a label, so that a value from a message stays text. */
  private static String escaped(String text) {
    return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }
}
