package dev.usagetelemetry.collector.figures.chart;

import java.util.List;

/** A table that queries can read, as {@code query --tables} describes it. */
public record Table(String name, String about, List<Column> columns) {

  /**
   * A column.
   *
   * @param type of DuckDB
   */
  public record Column(String name, String type, String about) {}

  public static final Column PRODUCT = new Column("product", "VARCHAR", "its id, such as kafka");

  public static final Column PERCENT_AT_MOST =
      new Column("percent_at_most", "DOUBLE", "if percent is the lower end of a range");

  /** The statement that creates it. */
  public String create() {
    var types = columns.stream().map(column -> column.name() + " " + column.type()).toList();
    return "CREATE TABLE %s (%s)".formatted(name, String.join(", ", types));
  }
}
