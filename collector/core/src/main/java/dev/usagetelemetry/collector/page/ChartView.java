package dev.usagetelemetry.collector.page;

import dev.usagetelemetry.collector.figures.chart.Chart;
import dev.usagetelemetry.collector.figures.chart.Point;
import dev.usagetelemetry.collector.figures.chart.Row;
import dev.usagetelemetry.collector.figures.use.Bound;
import dev.usagetelemetry.collector.figures.use.Tally;
import dev.usagetelemetry.collector.figures.use.UseCharts;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The view model of {@code chart.html} and {@code table.html}.
 *
 * @param tally the field that counts by name, if the chart shows such a field
 * @param overTime the chart of that field's uses per day
 * @param base what the bars are shares of; null for other charts, and outside a product's section
 * @param isDrawn false if a sentence replaces the chart, because too much of it is hidden
 * @param isLowerBound whether the bars read "at least"
 */
record ChartView(
    Chart chart,
    @Nullable Tally tally,
    @Nullable ChartView overTime,
    @Nullable Base base,
    List<String> notes,
    boolean isDrawn,
    boolean isLowerBound) {

  /** A line chart with fewer points than this does not need the page's whole width. */
  private static final int MIN_POINTS_FOR_FULL_WIDTH = 14;

  /**
   * Rounded bars are drawn as shares of installations only if the total is at least this many times
   * the minimum group size. Rounding by half that size then changes a share by at most 5 percentage
   * points.
   */
  private static final int GROUPS_FOR_ROUNDING = 10;

  /** A chart with points on this many days is drawn, even if its lines have long since ended. */
  private static final int ENOUGH_POINTS = 30;

  record Line(List<String> cells) {}

  /**
   * The whole of which a chart's bars are shares.
   *
   * @param installations the total of installations; null if the bars count nodes
   */
  record Base(String unit, @Nullable Figure installations) {}

  static ChartView of(Chart chart) {
    return new ChartView(chart, null, null, null, List.of(), true, false);
  }

  static ChartView of(Chart chart, Section section) {
    var product = section.product();
    var tally =
        product.tallies().stream().filter(each -> each.chart().equals(chart.id())).findFirst();
    var overTime = tally.flatMap(each -> product.chart(UseCharts.USES + each.field()));
    var isNested = PageCharts.tallyOverTime(chart, product).isPresent();
    return new ChartView(
        chart,
        tally.orElse(null),
        overTime.map(lines -> of(lines, section)).orElse(null),
        base(chart, section),
        isNested ? List.of() : section.pageNotes().beside(chart),
        section.format().threshold().hidesNothing() || showsEnough(chart, section),
        chart.hasUses() && product.uses().stream().anyMatch(use -> use.bound() == Bound.LOWER));
  }

  /** Returns false if a chart would show only "other", or mostly gaps. */
  private static boolean showsEnough(Chart chart, Section section) {
    var rows = chart.rows();
    if (hasBars(chart)) {
      return chart.kind() == Chart.Kind.SHARES
          || rows.stream().anyMatch(row -> !row.name().equals(Grouping.OTHER));
    }
    var drawn = rows.stream().filter(row -> hasNamedPoint(chart, row)).count();
    // The days before a field existed, and those without messages, do not count as gaps.
    var sinceFirst = rows.stream().dropWhile(row -> !row.hasFigure()).count();
    var reported = section.product().chart("nodes").map(Point::of).orElse(List.of()).size();
    return drawn > 0 && (2 * drawn >= Math.min(sinceFirst, reported) || drawn >= ENOUGH_POINTS);
  }

  private static boolean hasBars(Chart chart) {
    return chart.kind() == Chart.Kind.BARS || chart.kind() == Chart.Kind.SHARES;
  }

  private static boolean hasNamedPoint(Chart chart, Row row) {
    return IntStream.range(1, chart.columns().size())
        .anyMatch(at -> row.figure(at) != null && !chart.columns().get(at).equals(Grouping.OTHER));
  }

  boolean isOfVersions() {
    return chart.id().equals("version") || chart.kind() == Chart.Kind.STACK;
  }

  private static @Nullable Base base(Chart chart, Section section) {
    var total = section.total();
    if (chart.kind() == Chart.Kind.BARS
        && total != null
        && hasInstallations(chart, total, section.format().threshold())) {
      return new Base("installations", total);
    }
    return hasBars(chart) ? new Base(section.format().unit(chart.columns().get(1)), null) : null;
  }

  /**
   * Returns whether the bars can be drawn as shares of installations rather than nodes. That
   * requires installation counts that are accurate to 5 percentage points.
   */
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

  /**
   * Returns whether the bars count installations and add up to more than 101%, because clusters
   * with differing nodes are in several bars.
   */
  boolean overlaps() {
    var total = base == null ? null : base.installations();
    if (total == null) {
      return false;
    }
    var counts = chart.installations().stream().filter(Objects::nonNull).toList();
    var sum = counts.stream().mapToLong(count -> count.number().longValue()).sum();
    var percent =
        counts.stream().mapToLong(count -> count.wholePercentOf(total).number().longValue()).sum();
    return sum > total.number().longValue() && percent > 101;
  }

  String layout() {
    if (tally != null || chart.hasUses()) {
      return "tally";
    }
    return hasBars(chart) || !isDrawn || chart.rows().size() < MIN_POINTS_FOR_FULL_WIDTH
        ? "narrow"
        : "wide";
  }

  /**
   * Returns whether the chart's table has a column of installations. The table's percentage is
   * still of nodes.
   */
  boolean hasInstallationsColumn() {
    return !chart.installations().isEmpty();
  }

  String unusedCount() {
    return "%,d".formatted(tally == null ? 0 : tally.unused().size());
  }

  List<Line> lines() {
    return chart.table().stream().map(this::line).toList();
  }

  /**
   * Returns a line of the table. A feature that has users shows no estimate in place of 0 a day.
   */
  private Line line(Row row) {
    var cells = new ArrayList<>(row.texts());
    var uses = chart.columns().indexOf(Chart.USES_A_DAY);
    if (chart.kind() == Chart.Kind.SHARES
        && uses > 0
        && isPositive(row, 1)
        && !isPositive(row, uses)) {
      cells.set(uses, "");
    }
    return new Line(cells);
  }

  private static boolean isPositive(Row row, int column) {
    var figure = row.figure(column);
    return figure != null && !figure.isZero();
  }
}
