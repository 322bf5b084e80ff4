package dev.usagetelemetry.collector.figures.chart;

import dev.usagetelemetry.collector.figures.chart.Chart.Kind;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One data point of a chart over time.
 *
 * @param since the day, or the first day of the week or month
 * @param series the name of the line, such as a version
 */
public record Point(LocalDate since, String series, Figure figure) {

  private static final Set<Kind> LINES = Set.of(Kind.LINE, Kind.STACK);

  /** Matches a day such as 2026-11-27, or a month such as 2026-11. */
  private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d(-\\d\\d)?");

  /**
   * Returns the published points of a chart over time, in the chart's order. Any other chart has no
   * points.
   */
  public static List<Point> of(Chart chart) {
    var points = new ArrayList<Point>();
    for (var row : chart.rows()) {
      var label = row.name();
      if (LINES.contains(chart.kind()) && DATE.matcher(label).matches()) {
        var since = date(label);
        for (var column = 1; column < chart.columns().size(); column++) {
          var figure = row.figure(column);
          if (figure != null) {
            points.add(new Point(since, chart.columns().get(column), figure));
          }
        }
      }
    }
    return points;
  }

  /** Parses a day, or a month such as {@code 2026-11}, for which it returns the first day. */
  static LocalDate date(String label) {
    return LocalDate.parse(label.length() == "2026-11".length() ? label + "-01" : label);
  }
}
