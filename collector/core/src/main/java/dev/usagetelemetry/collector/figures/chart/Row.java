package dev.usagetelemetry.collector.figures.chart;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Proportion;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An immutable table row: a name, followed by figures and texts. It accepts counts only as {@link
 * Figure}s, so that no small group is shown.
 */
public final class Row {

  private final List<@Nullable Object> cells;
  private final @Nullable Bar bar;

  /**
   * What the page knows of a row beyond its cells.
   *
   * @param label the row's name as the page shows it
   * @param installations the installations that have a node in the row; null if they are hidden
   * @param support a remark if the row is a version whose support has ended or ends soon
   * @param share the share that the row's count and percentage stand for; null if it is no bar
   */
  public record Bar(
      String label,
      @Nullable Proportion installations,
      String support,
      @Nullable Proportion share) {}

  private Row(List<@Nullable Object> cells, @Nullable Bar bar) {
    this.cells = Collections.unmodifiableList(cells);
    this.bar = bar;
  }

  public static Row named(String name) {
    return new Row(List.of(), null).append(name);
  }

  /** Starts a row whose first cell is a number of days, such as the days since a release. */
  public static Row ofDays(Duration duration) {
    return new Row(List.of(), null).append(Math.toIntExact(duration.toDays()));
  }

  /** Returns this row with a figure appended, which is null if hidden or unknown. */
  public Row with(@Nullable Figure figure) {
    return append(figure);
  }

  public Row withText(@Nullable String text) {
    return append(text);
  }

  public Row withDate(@Nullable LocalDate date) {
    return append(date == null ? null : date.toString());
  }

  public Row describedAs(@Nullable Proportion installations, String support) {
    return new Row(cells, new Bar(bar().label, installations, support, bar().share));
  }

  public Row drawnAs(@Nullable Proportion share) {
    return new Row(cells, new Bar(bar().label, bar().installations, bar().support, share));
  }

  public Row labeled(String label) {
    return new Row(cells, new Bar(label, bar().installations, bar().support, bar().share));
  }

  public Bar bar() {
    return bar == null ? new Bar(name(), null, "", null) : bar;
  }

  /** Returns a part of the row's share of the installations, or null if it has no such share. */
  public @Nullable Figure installations(Function<Proportion, @Nullable Figure> part) {
    var share = bar().installations;
    return share == null ? null : part.apply(share);
  }

  public Row renamed(String name) {
    return replaced(0, name).labeled(name);
  }

  /** Returns a copy with another figure in the column that has this role among {@code roles}. */
  Row replaced(List<Column.Role> roles, Column.Role role, Figure figure) {
    return replaced(roles.indexOf(role), figure);
  }

  private Row replaced(int column, Object cell) {
    var changed = new ArrayList<@Nullable Object>(cells);
    changed.set(column, cell);
    return new Row(changed, bar);
  }

  private Row append(@Nullable Object cell) {
    var longer = new ArrayList<@Nullable Object>(cells);
    longer.add(cell);
    return new Row(longer, bar);
  }

  public String name() {
    return String.valueOf(cells.getFirst());
  }

  /**
   * Returns the figure in a column (0 is the row's name), or null for a hidden figure or a text.
   */
  public @Nullable Figure figure(int column) {
    return cells.get(column) instanceof Figure figure ? figure : null;
  }

  public boolean hasFigure() {
    return cells.stream().anyMatch(Figure.class::isInstance);
  }

  /** Returns all cells, including the name, each as a number, a text or null. */
  @JsonValue
  public List<@Nullable Object> values() {
    var values = new ArrayList<@Nullable Object>();
    cells.forEach(cell -> values.add(cell instanceof Figure figure ? figure.number() : cell));
    return values;
  }

  /** Returns the cells formatted for display. A hidden cell is an empty string. */
  public List<String> texts() {
    return cells.stream().map(cell -> Objects.toString(cell, "")).toList();
  }

  /**
   * Returns one row for each day, including days without a figure, so that the chart shows a gap
   * there.
   */
  public static List<Row> daily(
      List<LocalDate> days, List<String> series, Map<String, Map<LocalDate, Figure>> lines) {
    var rows = new ArrayList<Row>();
    for (var day : days) {
      var cells = new ArrayList<@Nullable Object>(List.of(day.toString()));
      series.forEach(each -> cells.add(lines.getOrDefault(each, Map.of()).get(day)));
      rows.add(new Row(cells, null));
    }
    return rows;
  }
}
