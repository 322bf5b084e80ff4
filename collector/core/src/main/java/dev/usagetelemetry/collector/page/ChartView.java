package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.use.Tally;
import dev.usagetelemetry.collector.figures.use.UseCharts;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What {@code chart.html} and {@code table.html} show.
 *
 * @param tally if the chart is that of one
 * @param overTime the uses of its tokens
 * @param base of its bars; null for any other chart
 */
record ChartView(
    Chart chart,
    @Nullable Tally tally,
    @Nullable ChartView overTime,
    @Nullable Base base,
    List<String> notes) {

  /** A line with fewer points does not need the whole width. */
  private static final int FEW = 14;

  /** A bar's installations may be rounded by half a smallest group, which is 5% of ten groups. */
  private static final int GROUPS_FOR_ROUNDING = 10;

  record Line(List<String> cells) {}

  /**
   * What the bars of a chart are shares of.
   *
   * @param installations their total; null if the bars are nodes
   */
  record Base(String unit, @Nullable Figure installations) {}

  static ChartView of(Chart chart) {
    return new ChartView(chart, null, null, null, List.of());
  }

  static ChartView of(Chart chart, Section section) {
    var product = section.product();
    var tally =
        product.tallies().stream().filter(each -> each.chart().equals(chart.id())).findFirst();
    var overTime =
        tally.flatMap(each -> product.chart(UseCharts.USES + each.field())).map(ChartView::of);
    return new ChartView(
        chart,
        tally.orElse(null),
        overTime.orElse(null),
        base(chart, section),
        section.pageNotes().beside(chart));
  }

  private static @Nullable Base base(Chart chart, Section section) {
    var total = section.total();
    if (chart.kind() == Chart.Kind.BARS
        && total != null
        && hasInstallations(chart, total, section.format().threshold())) {
      return new Base("installations", total);
    }
    return chart.kind() == Chart.Kind.BARS || chart.kind() == Chart.Kind.SHARES
        ? new Base(section.format().unit(chart.columns().get(1)), null)
        : null;
  }

  /** Whether each bar has a number of installations that gives a share within 5 points. */
  private static boolean hasInstallations(Chart chart, Figure total, Threshold threshold) {
    var counts = chart.installations();
    var nodes = chart.rows().stream().map(row -> row.figure(1)).toList();
    if (counts.isEmpty()
        || IntStream.range(0, nodes.size())
            .anyMatch(at -> counts.get(at) == null && nodes.get(at) != null)) {
      return false;
    }
    return threshold.hidesNothing()
        || total.number().longValue() >= (long) GROUPS_FOR_ROUNDING * threshold.minGroup()
        || counts.equals(nodes);
  }

  /** Returns whether the bars are installations, and add up to visibly more than all of them. */
  boolean overlaps() {
    var total = base == null ? null : base.installations();
    var sum =
        chart.installations().stream()
            .filter(Objects::nonNull)
            .mapToLong(count -> count.number().longValue())
            .sum();
    return total != null && 100 * sum > 101 * total.number().longValue();
  }

  /** Its class in the style sheet. */
  String layout() {
    if (tally != null || chart.hasUses()) {
      return "tally";
    }
    var isBars = chart.kind() == Chart.Kind.BARS || chart.kind() == Chart.Kind.SHARES;
    return isBars || chart.rows().size() < FEW ? "narrow" : "wide";
  }

  /** The bars may then be shares of installations, while the table's percentage is of nodes. */
  boolean hasInstallationsColumn() {
    return !chart.installations().isEmpty();
  }

  String unusedCount() {
    return "%,d".formatted(tally == null ? 0 : tally.unused().size());
  }

  List<Line> lines() {
    return chart.table().stream().map(row -> new Line(row.texts())).toList();
  }
}
