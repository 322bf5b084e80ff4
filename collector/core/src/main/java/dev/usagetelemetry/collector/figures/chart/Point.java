package dev.usagetelemetry.collector.figures.chart;

import dev.usagetelemetry.collector.figures.chart.Column.Role;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * One data point of a chart over time.
 *
 * @param since the day, or the first day of the week or month
 * @param series the name of the line, such as a version
 */
public record Point(LocalDate since, String series, Figure figure) {

  /** Returns the published points of a chart over time in its order, or none for another chart. */
  public static List<Point> of(Chart chart) {
    var points = new ArrayList<Point>();
    if (!Collections.disjoint(chart.roles(), List.of(Role.DAY, Role.WEEK, Role.MONTH))) {
      for (var row : chart.rows()) {
        var since = date(row.name());
        for (var column = 1; column < chart.columns().size(); column++) {
          var figure = row.figure(column);
          if (figure != null) {
            points.add(new Point(since, chart.columns().get(column).name(), figure));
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
