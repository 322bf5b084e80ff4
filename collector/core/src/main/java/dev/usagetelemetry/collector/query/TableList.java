package dev.usagetelemetry.collector.query;

import dev.usagetelemetry.collector.figures.Exports;
import dev.usagetelemetry.collector.figures.chart.Table;
import dev.usagetelemetry.collector.figures.inventory.InventoryExport;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import java.util.ArrayList;

/** Writes the descriptions of tables and columns that {@code query --tables} prints. */
public final class TableList {

  private TableList() {}

  public static String text() {
    var text = new StringBuilder();
    Exports.TABLES.stream()
        .filter(table -> !table.isInternal() && !InventoryExport.TABLES.contains(table))
        .forEach(table -> describe(table, text));
    text.append("With --min-group 1:\n\n");
    InventoryExport.TABLES.forEach(table -> describe(table, text));
    describe(NodeTables.NODES, text);
    return text.append("For the table of a product, add --product NAME\n").toString();
  }

  /**
   * Returns the help text that lists the columns of one product's table. Nested field names and a
   * hyphenated product id are quoted, as SQL requires.
   */
  public static String text(Product product) {
    var columns = new ArrayList<Table.Column>();
    columns.add(new Table.Column("day", "DATE", ""));
    columns.add(new Table.Column("node", "UUID", "a pseudonym for at most 90 days"));
    for (var field : product.fields()) {
      if (!field.isNode()) {
        var name = field.path().size() > 1 ? '"' + field.column() + '"' : field.column();
        columns.add(new Table.Column(name, type(field), field.about()));
      }
    }
    columns.addAll(NodeTables.sharedWith(product));
    var name = product.id().contains("-") ? '"' + product.id() + '"' : product.id();
    var text = new StringBuilder("With --min-group 1:\n\n");
    describe(
        new Table(name, "A row for each node of %s and day".formatted(product.name()), columns),
        text);
    return text.toString();
  }

  private static String type(SchemaField field) {
    return field.kind() == SchemaField.Kind.TIME_SPAN ? "BIGINT" : field.kind().type();
  }

  private static void describe(Table table, StringBuilder to) {
    to.append("%s: %s%n".formatted(table.name(), table.about()));
    for (var column : table.columns()) {
      to.append(
          "  %-32s %-10s %s"
              .formatted(column.name(), column.type(), column.about())
              .stripTrailing());
      to.append(System.lineSeparator());
    }
    to.append(System.lineSeparator());
  }
}
