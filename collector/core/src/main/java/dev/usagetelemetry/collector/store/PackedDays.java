package dev.usagetelemetry.collector.store;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Rows;
import dev.usagetelemetry.collector.schema.Era;
import dev.usagetelemetry.collector.schema.History;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Builds the SQL that reads Parquet files with one column for each field of a product. Each row is
 * interpreted by the schema of its release at query time, so a schema that is added late also
 * corrects earlier days.
 */
public final class PackedDays {
  /**
   * The suffix of the column for a field's values whose unit or meaning is unknown, because it
   * changed between releases and no schema says which one applies.
   */
  public static final String UNASSIGNED = "_unassigned";

  private static final String ERA = "\"era of the row\"";

  /**
   * Lists each Parquet file with a digest of its column names and types, so that files with equal
   * columns can be read together.
   */
  private static final String LAYOUTS =
      """
      SELECT file_name, md5(string_agg(concat(name, ' ', type, converted_type), ','))
      FROM parquet_schema([%s]) GROUP BY 1 ORDER BY 1
      """;

  private final Product product;
  private final History history;

  /** The alias that each stored column has in the SQL union of all files. */
  private final Map<StoredColumn, String> stored = new LinkedHashMap<>();

  private PackedDays(Product product) {
    this.product = product;
    this.history = product.history();
  }

  /**
   * Returns an SQL FROM item for the rows of a product's Parquet files. A field that is in no file
   * gets no column.
   */
  public static String of(Connection connection, Product product, List<Path> files)
      throws SQLException {
    var days = new PackedDays(product);
    var union = days.union(connection, files);
    var version = days.stored.getOrDefault(new StoredColumn("version", "VARCHAR"), "NULL::VARCHAR");
    return "(SELECT %s FROM (SELECT *, %s AS %s FROM (%s)))"
        .formatted(days.columns(), Eras.number(product, version), ERA, union);
  }

  /**
   * Returns the SQL union of the files, with a separate column for each combination of name and
   * type. DuckDB's own union would convert two types under the same name, or fail.
   */
  private String union(Connection connection, List<Path> files) throws SQLException {
    var byLayout = new LinkedHashMap<String, List<Path>>();
    for (var row : Rows.of(connection, LAYOUTS.formatted(literals(files)))) {
      byLayout
          .computeIfAbsent(String.valueOf(row.get(1)), none -> new ArrayList<>())
          .add(Path.of(String.valueOf(row.get(0))));
    }
    var selects = new ArrayList<String>();
    for (var alike : byLayout.values()) {
      var columns = new ArrayList<String>();
      StoredColumn.in(connection, alike.get(0))
          .forEach(
              (column, name) ->
                  columns.add(
                      DuckDb.quoteIdentifier(name)
                          + " AS "
                          + stored.computeIfAbsent(
                              column, first -> "\"stored " + stored.size() + "\"")));
      selects.add(
          "SELECT %s FROM read_parquet([%s])"
              .formatted(String.join(", ", columns), literals(alike)));
    }
    return String.join(" UNION ALL BY NAME ", selects);
  }

  private static String literals(List<Path> files) {
    return files.stream().map(DuckDb::quoteLiteral).collect(joining(", "));
  }

  private String columns() {
    var byColumn =
        product.fields().stream()
            .collect(groupingBy(field -> StoredColumn.of(field.sentAs(), field.kind())));
    var taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    product.fields().forEach(field -> taken.add(field.column()));
    var columns = new LinkedHashMap<String, String>();
    stored.forEach(
        (column, value) -> {
          var fields = byColumn.getOrDefault(column, List.of());
          fields.forEach(field -> columns.put(field.column(), value(field, value)));
          if (fields.isEmpty() && !column.sentAs().equals(MergedMessages.FINGERPRINTS)) {
            columns.put(column.takeName(taken), value);
          } else if (fields.size() > 1 && fields.get(0).kind() != Kind.WORD) {
            columns.put(
                fields.get(0).column() + UNASSIGNED,
                only(
                    era -> fields.stream().noneMatch(field -> history.owns(era, field)),
                    reported(fields, value),
                    "NULL"));
          }
        });
    return columns.entrySet().stream()
        .map(each -> each.getValue() + " AS " + DuckDb.quoteIdentifier(each.getKey()))
        .collect(joining(", "));
  }

  private String value(SchemaField field, String stored) {
    var alike = history.lookalikes(field);
    if (field.kind() == Kind.WORD && !field.isListed() && alike.size() > 1) {
      // Some releases send a word from a fixed list under this name, and others a version, so the
      // value itself shows which field it belongs to.
      var tokens =
          alike.stream()
              .flatMap(each -> each.words().stream())
              .map(DuckDb::quoteLiteral)
              .collect(joining(", "));
      return "CASE WHEN %1$s %2$s (%3$s) THEN %1$s END"
          .formatted(stored, field.words().isEmpty() ? "NOT IN" : "IN", tokens);
    }
    return only(era -> history.owns(era, field), reported(List.of(field), stored), "NULL");
  }

  /**
   * Returns SQL for {@code value} that is NULL (unknown) where the row's release cannot report the
   * field and the stored value only marks an absence: an empty map, or the 0 or "none" that fills
   * in an omitted entry.
   */
  private String reported(List<SchemaField> fields, String value) {
    var first = fields.get(0);
    var unlessNone =
        switch (first.kind()) {
          case SIZE, WORD ->
              first.isListed()
                  ? "nullif(%s, %s)".formatted(value, Columns.none(first.kind()))
                  : value;
          case MAP, VERSION_TALLY ->
              "CASE WHEN cardinality(%1$s) > 0 THEN %1$s END".formatted(value);
          case FLAG, ID, TIME_SPAN -> value;
        };
    return only(
        era -> fields.stream().anyMatch(field -> history.mayReport(era, field, "")),
        value,
        unlessNone);
  }

  private String only(Predicate<Era> isWanted, String value, String otherwise) {
    return value.equals(otherwise) || history.eras().stream().allMatch(isWanted)
        ? value
        : "CASE WHEN %s THEN %s ELSE %s END"
            .formatted(Eras.among(product, ERA, isWanted), value, otherwise);
  }

  public static String typeOf(SchemaField field) {
    return StoredColumn.of(field.sentAs(), field.kind()).type();
  }
}
