package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.Figures;
import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.use.Tally;
import dev.usagetelemetry.collector.figures.use.UseCharts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code chart.html} and {@code table.html} show.
 *
 * @param tally if the chart is that of one
 * @param overTime the uses of its tokens
 */
record ChartView(
    Chart chart, @Nullable Tally tally, @Nullable ChartView overTime, List<String> notes) {

  /** A line with fewer points does not need the whole width. */
  private static final int FEW = 14;

  record Line(List<String> cells) {}

  static ChartView of(Chart chart) {
    return new ChartView(chart, null, null, List.of());
  }

  static ChartView of(Chart chart, Figures.ProductFigures product, PageNotes notes) {
    for (var tally : product.tallies()) {
      if (tally.chart().equals(chart.id())) {
        var overTime = product.chart(UseCharts.USES + tally.field()).map(ChartView::of);
        return new ChartView(chart, tally, overTime.orElse(null), notes.beside(chart));
      }
    }
    return new ChartView(chart, null, null, notes.beside(chart));
  }

  /** Its class in the style sheet. */
  String layout() {
    if (tally != null || chart.hasUses()) {
      return "tally";
    }
    var isBars = chart.kind() == Chart.Kind.BARS || chart.kind() == Chart.Kind.SHARES;
    return isBars || chart.rows().size() < FEW ? "narrow" : "wide";
  }

  String unusedCount() {
    return "%,d".formatted(tally == null ? 0 : tally.unused().size());
  }

  List<Line> lines() {
    return chart.table().stream().map(row -> new Line(row.texts())).toList();
  }
}
