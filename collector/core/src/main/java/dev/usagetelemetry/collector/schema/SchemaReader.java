package dev.usagetelemetry.collector.schema;

import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import dev.usagetelemetry.collector.schema.SchemaField.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Reads a JSON Schema that the agent's command {@code dictionary --format json-schema} has written.
 */
final class SchemaReader {

  private static final String SAMPLE_ID = "32c1096e-b162-84ee-a15f-275211e0446f";
  private static final String SAMPLE_TIME_SPAN = "1.02:30:00.1234567";

  private SchemaReader() {}

  /**
   * Reads the schema of one release, and fails with the reason if it is not a schema of messages.
   */
  static ReleaseSchema read(JsonNode document) {
    if (!document.path("properties").isObject()) {
      throw new IllegalArgumentException("it has no \"properties\"");
    }
    var fields = new ArrayList<SchemaField>();
    collect(document, List.of(), fields);
    requireDistinctColumns(fields);
    return new ReleaseSchema(
        document, List.copyOf(fields), DeprecationReader.read(document, fields));
  }

  /**
   * Rejects field names that differ only in case. DuckDB would treat them as one column, and could
   * not write the day to Parquet.
   */
  private static void requireDistinctColumns(List<SchemaField> fields) {
    var columns = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    for (var field : fields) {
      var other = columns.put(field.column(), field.column());
      if (other != null) {
        throw new IllegalArgumentException(
            "%s and %s differ only in case; rename one of them".formatted(other, field.column()));
      }
    }
  }

  private static void collect(JsonNode schema, List<String> path, List<SchemaField> to) {
    for (var property : schema.path("properties").properties()) {
      var below = new ArrayList<>(path);
      below.add(property.getKey());
      var value = property.getValue();
      if (value.has("properties")) {
        collect(value, below, to);
      } else {
        to.add(field(List.copyOf(below), value, schema));
      }
    }
  }

  private static SchemaField field(List<String> path, JsonNode schema, JsonNode parent) {
    var isListed = SchemaField.isListed(path);
    var annotations = isListed ? Annotations.of(parent, schema) : Annotations.of(schema);
    var about =
        schema
            .path("description")
            .asString(isListed ? parent.path("description").asString("") : "");
    var kind = kind(schema);
    var isNumber = kind == Kind.SIZE || kind == Kind.VERSION_TALLY;
    return new SchemaField(
        path,
        kind,
        about,
        words(schema),
        isNumber ? meaning(schema, annotations) : Meaning.VALUE,
        isNumber ? unit(String.join(".", path), annotations) : Unit.NONE,
        isListed,
        path);
  }

  private static Meaning meaning(JsonNode schema, Annotations annotations) {
    if (annotations.has("counts", "uses")) {
      return Meaning.USES;
    } else if (annotations.has("counts", "peak")) {
      return Meaning.PEAK;
    }
    return schema.has("additionalProperties") || schema.path("minimum").asLong(-1) == 0
        ? Meaning.COUNT
        : Meaning.VALUE;
  }

  /**
   * Returns a number's unit. Without an annotation, bytes are inferred from the name, because
   * fields about the machine and schemas of earlier releases state no unit.
   */
  private static Unit unit(String column, Annotations annotations) {
    var isBytes =
        SchemaField.isNamedAsBytes(column)
            || Set.of("environment.totalMemory", "environment.maxHeap").contains(column);
    return annotations.value("unit", Unit.values()).orElse(isBytes ? Unit.BYTES : Unit.NONE);
  }

  private static List<String> words(JsonNode schema) {
    var of =
        schema.path("additionalProperties").isObject()
            ? schema.path("additionalProperties")
            : schema;
    return of.path("enum").valueStream().map(JsonNode::stringValue).toList();
  }

  private static Kind kind(JsonNode schema) {
    return switch (schema.path("type").asString("")) {
      case "integer" -> Kind.SIZE;
      case "boolean" -> Kind.FLAG;
      case "object" ->
          schema.at("/additionalProperties/type").asString("").equals("integer")
              ? Kind.VERSION_TALLY
              : Kind.MAP;
      default -> text(schema.path("pattern").asString(""));
    };
  }

  /**
   * Infers the kind of a string field by matching sample values against its pattern. Comparing the
   * pattern's text would break whenever the agent changes it.
   */
  private static Kind text(String pattern) {
    if (pattern.isEmpty()) {
      return Kind.WORD;
    }
    var compiled = Pattern.compile(pattern);
    if (compiled.matcher(SAMPLE_TIME_SPAN).find()) {
      return Kind.TIME_SPAN;
    }
    var isId = compiled.matcher(SAMPLE_ID).find() && !compiled.matcher("4.4.0").find();
    return isId ? Kind.ID : Kind.WORD;
  }
}
