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
 * A chart and the table behind it.
 *
 * @param id within its product
 * @param words its description for people
 * @param columns of the table
 * @param rows of the table; the first cell names the row
 * @param installations that have a node in each row; a number is missing if it is too small to be
 *     shown, and the list if none can be
 * @param labels of the rows for people, if they differ from the first cells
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

  /** The id of the chart of all features. No field has a colon. */
  public static final String FEATURES = "uses:all";

  private static final String AT_MOST = "percent at most";

  /** Begins the id of a tally of uses. Any other has its key, as a tally by version does. */
  public static final String OF_USES = "uses-of:";

  public Chart(
      String id, String title, String words, Kind kind, List<String> columns, List<Row> rows) {
    this(id, title, words, kind, columns, rows, List.of(), List.of());
  }

  /**
   * A chart of shares, whose third column is a percentage. If any of them is a range, that column
   * has the lower ends, and a last one is added for the upper ends.
   */
  public static Chart ofShares(
      String id, String title, String words, List<String> columns, List<Share> shares) {
    return of(id, title, words, Kind.SHARES, columns, shares);
  }

  /** Returns a chart of either kind of bars, with ranges as in {@link #ofShares}. */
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

  /** A row of a chart of shares, and the upper end of its percentage if that is a range. */
  public record Share(Row row, @Nullable Figure percentAtMost) {}

  public Chart withInstallations(List<@Nullable Figure> numbers) {
    return new Chart(id, title, words, kind, columns, rows, numbers, labels);
  }

  public Chart withLabels(List<String> ofRows) {
    var isSame = ofRows.equals(rows.stream().map(Row::name).toList());
    return new Chart(
        id, title, words, kind, columns, rows, installations, isSame ? List.of() : ofRows);
  }

  /**
   * The same with percentages that add up to 100, if its bars have each node once and a single
   * number.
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

  /** Whether each row has a value of the chart's field, and its nodes. */
  public boolean hasGroups() {
    return kind == Kind.BARS || (kind == Kind.SHARES && !hasUses());
  }

  /** Whether each row has a feature, and its users. */
  public boolean hasUses() {
    return id.equals(FEATURES) || id.startsWith(OF_USES);
  }

  /** The columns that people see. */
  public List<String> header() {
    return installations.isEmpty()
        ? columns
        : Stream.concat(columns.stream(), Stream.of("installations")).toList();
  }

  /** The rows that people see. */
  public List<Row> table() {
    var table = new ArrayList<Row>();
    for (var at = 0; at < rows.size(); at++) {
      var row = labels.isEmpty() ? rows.get(at) : rows.get(at).renamed(labels.get(at));
      table.add(installations.isEmpty() ? row : row.with(installations.get(at)));
    }
    return table;
  }

  /** How a chart is drawn. */
  public enum Kind {
    /** One line per column, over days. */
    LINE,
    /** One line per column, over the numbers in the first one. */
    CURVE,
    /** Columns on top of each other, over days. */
    STACK,
    /** A bar for each row. */
    BARS,
    /** A bar for each row, of nodes or installations that may be in several rows. */
    SHARES,
    /** A table alone. */
    TABLE
  }
}
