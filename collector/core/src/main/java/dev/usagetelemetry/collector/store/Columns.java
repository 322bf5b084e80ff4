package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/**
 * Turns a message into a row, with one flat column for each field of the schema. So files of
 * several versions of a schema can be read together.
 */
final class Columns {

  /** Whole seconds: the fraction differs in each message and means nothing. */
  private static final String SECONDS =
      "CASE WHEN %1$s IS NULL THEN NULL ELSE"
          + " coalesce(TRY_CAST(regexp_extract(%1$s, '^(\\d+)\\.\\d+:', 1) AS BIGINT), 0) * 86400"
          + " + TRY_CAST(regexp_extract(%1$s, '(\\d+):\\d\\d:\\d\\d', 1) AS BIGINT) * 3600"
          + " + TRY_CAST(regexp_extract(%1$s, ':(\\d\\d):\\d\\d', 1) AS BIGINT) * 60"
          + " + TRY_CAST(regexp_extract(%1$s, ':\\d\\d:(\\d\\d)', 1) AS BIGINT) END";

  private Columns() {}

  /** The shape of a message, as {@code json_transform} takes it. */
  static String structure(Product product) {
    Map<String, Object> structure = new LinkedHashMap<>();
    for (var field : product.fields()) {
      var at = structure;
      for (var key : field.path().subList(0, field.path().size() - 1)) {
        at = below(at, key);
      }
      at.put(field.path().get(field.path().size() - 1), type(field));
    }
    return JsonMapper.shared().writeValueAsString(structure);
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> below(Map<String, Object> map, String key) {
    return (Map<String, Object>) map.computeIfAbsent(key, none -> new LinkedHashMap<>());
  }

  private static String type(SchemaField field) {
    return field.path().equals(List.of("gossip")) ? "MAP(UUID, VARCHAR)" : field.kind().type();
  }

  /** The columns of a message that {@code json_transform} has turned into a struct {@code m}. */
  static String select(Product product) {
    var columns = new ArrayList<String>();
    for (var field : product.fields()) {
      if (field.isNode()) {
        continue; // it names the row
      }
      columns.add(value(field) + " AS " + DuckDb.quoteIdentifier(field.column()));
    }
    return String.join(", ", columns);
  }

  private static String value(SchemaField field) {
    var value = new StringBuilder("m");
    field.path().forEach(key -> value.append('[').append(DuckDb.quoteLiteral(key)).append(']'));
    if (field.isListed()) {
      // An empty tally or list says "none of these", which a missing one does not.
      var none =
          field.kind() == Kind.SIZE
              ? "0"
              : field.kind() == Kind.WORD ? DuckDb.quoteLiteral(SchemaField.NONE) : "NULL";
      return "CASE WHEN m[%s] IS NOT NULL THEN coalesce(%s, %s) END"
          .formatted(DuckDb.quoteLiteral(field.path().get(0)), value, none);
    }
    return field.kind() == Kind.TIME_SPAN ? SECONDS.formatted(value) : value.toString();
  }
}
