package dev.usagetelemetry.collector.figures.chart;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.suppression.Figure;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A row of a table: its name, then figures and texts. It takes no bare number. */
public final class Row {

  private final List<@Nullable Object> cells;

  private Row(List<@Nullable Object> cells) {
    this.cells = Collections.unmodifiableList(cells);
  }

  public static Row named(String name) {
    return new Row(List.of()).append(name);
  }

  /** A row that is named by a number of days. */
  public static Row ofDays(Duration duration) {
    return new Row(List.of()).append(Math.toIntExact(duration.toDays()));
  }

  /** This row and one more figure, which is null if it is hidden or unknown. */
  public Row with(@Nullable Figure figure) {
    return append(figure);
  }

  /** This row and one more text, such as a version. */
  public Row withText(@Nullable String text) {
    return append(text);
  }

  /** This row and one more date. */
  public Row withDate(@Nullable LocalDate date) {
    return append(date == null ? null : date.toString());
  }

  public Row renamed(String name) {
    var renamed = new ArrayList<@Nullable Object>(cells);
    renamed.set(0, name);
    return new Row(renamed);
  }

  /** A bar with another percentage. */
  Row withPercent(Figure percent) {
    var changed = new ArrayList<@Nullable Object>(cells);
    changed.set(2, percent);
    return new Row(changed);
  }

  private Row append(@Nullable Object cell) {
    var longer = new ArrayList<@Nullable Object>(cells);
    longer.add(cell);
    return new Row(longer);
  }

  public String name() {
    return String.valueOf(cells.get(0));
  }

  /** The figure in a column; null if it is hidden, or if the column has texts. The name is in 0. */
  public @Nullable Figure figure(int column) {
    return cells.get(column) instanceof Figure figure ? figure : null;
  }

  public boolean hasFigure() {
    return cells.stream().anyMatch(Figure.class::isInstance);
  }

  /** For the outputs: the name and all that follows it, each a number, a text or null. */
  @JsonValue
  public List<@Nullable Object> values() {
    var values = new ArrayList<@Nullable Object>();
    cells.forEach(cell -> values.add(cell instanceof Figure figure ? figure.number() : cell));
    return values;
  }

  /** The cells as people read them; a hidden one is empty. */
  public List<String> texts() {
    return cells.stream().map(cell -> Objects.toString(cell, "")).toList();
  }

  /** A row for each day, so that a chart has a gap where a figure is missing. */
  public static List<Row> daily(
      List<LocalDate> days,
      List<String> series,
      BiFunction<LocalDate, String, Optional<Figure>> figure) {
    var rows = new ArrayList<Row>();
    for (var day : days) {
      var cells = new ArrayList<@Nullable Object>(List.of(day.toString()));
      series.forEach(each -> cells.add(figure.apply(day, each).orElse(null)));
      rows.add(new Row(cells));
    }
    return rows;
  }
}
