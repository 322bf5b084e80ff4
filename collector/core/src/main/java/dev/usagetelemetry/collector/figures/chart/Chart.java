package dev.usagetelemetry.collector.figures.chart;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A chart and the table of numbers behind it, as figures.json has them.
 *
 * @param id identifies the chart within its product
 * @param words the description that the page shows
 * @param rows the table's rows, each with its name in the first cell
 * @param installations for each row, the installations that have a node in it, or null if they are
 *     too few; empty if none may be shown
 * @param labels the rows' names as the page shows them; empty if they equal the first cells
 */
public record Chart(
    String id,
    String title,
    String words,
    Kind kind,
    List<String> columns,
    List<Row> rows,
    List<@Nullable Figure> installations,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> labels) {

  /**
   * The id of the chart of all features' use. No field's chart has it, because no field name
   * contains a colon.
   */
  public static final String FEATURES = "uses:all";

  public static final String USES_A_DAY = "uses a day";

  private static final String AT_MOST = "percent at most";

  /**
   * The id prefix of the chart of a field that counts uses by token (a word from a fixed list).
   * Other charts by token have the field's key as their id.
   */
  public static final String OF_USES = "uses-of:";

  public Chart(
      String id, String title, String words, Kind kind, List<String> columns, List<Row> rows) {
    this(id, title, words, kind, columns, rows, List.of(), List.of());
  }

  /**
   * Returns a chart of the kind {@code SHARES}, whose third column is a percentage or the lower end
   * of its range.
   */
  public static Chart ofShares(
      String id, String title, String words, List<String> columns, List<Share> shares) {
    return of(id, title, words, Kind.SHARES, columns, shares);
  }

  /**
   * Returns a bar chart. If any percentage is a range, a last column is added for the upper ends.
   */
  public static Chart of(
      String id, String title, String words, Kind kind, List<String> columns, List<Share> shares) {
    var hasRange = shares.stream().anyMatch(share -> share.percentAtMost() != null);
    return new Chart(
        id,
        title,
        words,
        kind,
        hasRange ? Stream.concat(columns.stream(), Stream.of(AT_MOST)).toList() : columns,
        shares.stream()
            .map(share -> hasRange ? share.row().with(share.percentAtMost()) : share.row())
            .toList());
  }

  /** A bar's row, with the upper end of its percentage if that is a range. */
  public record Share(Row row, @Nullable Figure percentAtMost) {}

  /** Returns whether the percentage of a bar is only the lower end of a range. */
  boolean hasRange(Row bar) {
    return columns.contains(AT_MOST) && bar.figure(columns.indexOf(AT_MOST)) != null;
  }

  public Chart withInstallations(List<@Nullable Figure> numbers) {
    return new Chart(id, title, words, kind, columns, rows, numbers, labels);
  }

  /**
   * Returns a copy in which a {@code BARS} chart has no bar whose count is hidden. Other kinds keep
   * all rows.
   */
  public Chart withoutHiddenBar() {
    var shown =
        IntStream.range(0, rows.size())
            .filter(at -> kind != Kind.BARS || rows.get(at).figure(1) != null)
            .boxed()
            .toList();
    return new Chart(
        id,
        title,
        words,
        kind,
        columns,
        select(rows, shown),
        select(installations, shown),
        select(labels, shown));
  }

  private static <T extends @Nullable Object> List<T> select(List<T> list, List<Integer> indexes) {
    return list.isEmpty() ? list : indexes.stream().map(list::get).toList();
  }

  public Chart withLabels(List<String> ofRows) {
    var isSame = ofRows.equals(rows.stream().map(Row::name).toList());
    return new Chart(
        id, title, words, kind, columns, rows, installations, isSame ? List.of() : ofRows);
  }

  /**
   * Returns a bar chart with its percentages rounded to add up to 100. It stays unchanged unless
   * each node is in one bar, and no bar is hidden or a range.
   */
  public Chart addingUp(Threshold threshold) {
    if (kind != Kind.BARS
        || id.equals("components")
        || columns.contains(AT_MOST)
        || rows.stream().anyMatch(row -> row.figure(1) == null)) {
      return this;
    }
    var percents =
        threshold.percents(rows.stream().map(row -> requireNonNull(row.figure(1))).toList());
    var bars =
        IntStream.range(0, rows.size())
            .mapToObj(at -> rows.get(at).withPercent(percents.get(at)))
            .toList();
    return new Chart(id, title, words, kind, columns, bars, installations, labels);
  }

  /**
   * Returns whether each row is one value of the chart's field, with the number of nodes that have
   * it.
   */
  public boolean hasGroups() {
    return kind == Kind.BARS || (kind == Kind.SHARES && !hasUses());
  }

  /** Returns whether each row is a feature, with the number of its users. */
  public boolean hasUses() {
    return id.equals(FEATURES) || id.startsWith(OF_USES);
  }

  public List<String> header() {
    return installations.isEmpty()
        ? columns
        : Stream.concat(columns.stream(), Stream.of("installations")).toList();
  }

  public List<Row> table() {
    var table = new ArrayList<Row>();
    for (var at = 0; at < rows.size(); at++) {
      var row = labels.isEmpty() ? rows.get(at) : rows.get(at).renamed(labels.get(at));
      table.add(installations.isEmpty() ? row : row.with(installations.get(at)));
    }
    return table;
  }

  /** The ways in which the page can draw a chart. */
  public enum Kind {
    /**
     * A line chart with the first column's dates on the x-axis, and one line for each other column.
     */
    LINE,
    /**
     * A line chart with the first column's numbers on the x-axis, and one line for each other
     * column.
     */
    CURVE,
    /**
     * A stacked chart with the first column's days on the x-axis, and one band for each other
     * column.
     */
    STACK,
    BARS,
    /** A bar chart in which a node or installation may count in several bars. */
    SHARES,
    TABLE
  }
}
