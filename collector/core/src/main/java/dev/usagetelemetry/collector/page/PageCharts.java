package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.Figures.ProductFigures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Column;
import dev.usagetelemetry.collector.figures.chart.Column.Role;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.chart.Subject.Standard;
import dev.usagetelemetry.collector.figures.use.Tally;
import dev.usagetelemetry.collector.figures.use.TallyCharts;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Selects and adapts the charts for the page. In figures.json, each counter of a tally (a field
 * that counts by name) also has its own chart and a row among the features. The page shows one
 * chart for the whole tally instead.
 */
final class PageCharts {

  /** The largest number of lines in a chart, because more could not be told apart. */
  private static final int MAX_LINES = 8;

  private PageCharts() {}

  static Figures of(Figures all) {
    var products = all.products().stream().map(product -> of(Section.of(all, product))).toList();
    return all.withProducts(products);
  }

  private static ProductFigures of(Section section) {
    var product = section.product();
    var threshold = section.format().threshold();
    var charts = new ArrayList<Chart>();
    for (var chart : product.charts()) {
      var overTime = tallyOverTime(chart, product);
      if (chart.subject() == Standard.FEATURES) {
        features(chart, product).ifPresent(charts::add);
      } else if (overTime.isPresent()) {
        product
            .chart(overTime.get().chart())
            .map(shares -> lines(chart, shares))
            .filter(lines -> lines.columns().size() > 1)
            .ifPresent(charts::add);
      } else if (!isToken(chart.id(), product)) {
        charts.add(chart.addingUp(threshold));
      }
    }
    var tables = new ChartTables(section.format(), section.usersAreLowerBounds());
    return product.withCharts(
        charts.stream().map(tables::of).toList(),
        product.crosses().stream().map(tables::of).toList(),
        product.trends().stream().map(tables::of).toList());
  }

  static Optional<Tally> tallyOverTime(Chart chart, ProductFigures product) {
    return product.tallies().stream()
        .filter(tally -> chart.subject().equals(tally.overTime()))
        .findFirst();
  }

  private static boolean isToken(String field, ProductFigures product) {
    return product.tallies().stream().anyMatch(tally -> field.startsWith(tally.field() + "."));
  }

  private static Optional<Chart> features(Chart all, ProductFigures product) {
    var rows = all.rows().stream().filter(row -> !isToken(row.name(), product));
    var named = rows.map(row -> row.renamed(row.bar().label())).toList();
    return named.isEmpty()
        ? Optional.empty()
        : Optional.of(TallyCharts.sortedByUse(all.with(all.columns(), named)));
  }

  /**
   * Reduces the line chart {@code all} to at most eight lines: those that come first in the bar
   * chart {@code shares}.
   */
  private static Chart lines(Chart all, Chart shares) {
    var known = all.headings();
    var tokens = shares.rows().stream().map(Row::name).filter(known::contains).toList();
    var drawn = tokens.subList(0, Math.min(MAX_LINES, tokens.size()));
    var rows = new ArrayList<Row>();
    for (var day : all.rows()) {
      var row = Row.named(day.name());
      for (var token : drawn) {
        row = row.with(day.figure(known.indexOf(token)));
      }
      rows.add(row);
    }
    var words = tokens.size() > MAX_LINES ? all.words() + " Only the most used." : all.words();
    return all.describedAs(words, all.unit())
        .with(Column.after(Column.DAY, Role.VALUE, drawn), rows);
  }
}
