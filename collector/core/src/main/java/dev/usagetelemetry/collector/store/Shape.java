package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.Allowed;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The types that the messages of a day have at one place, and the places below it. It begins with
 * the product's fields, and adds what else is stored: the process that has accepted a message may
 * have had a schema that this one lacks.
 */
final class Shape {
  static final String ID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}";

  /** Enough to tell a version from the key of a section. */
  static final String VERSION = "(?:[^\".]*\\.[^\"]*|[0-9]+|[0-9a-f]{7,})";

  private static final Pattern IS_ID = Pattern.compile(ID);
  private static final Pattern IS_VERSION = Pattern.compile(VERSION);

  private final List<String> path;
  private final @Nullable Allowed allowed;
  private final Set<Kind> kinds = new LinkedHashSet<>();
  private final Map<String, Shape> below = new LinkedHashMap<>();
  private boolean hasUnknown;

  private Shape(List<String> path, @Nullable Allowed allowed) {
    this.path = path;
    this.allowed = allowed;
  }

  /** Has the fields of a product, and no message yet. */
  static Shape of(Product product) {
    var top = new Shape(List.of(), product.allowed());
    for (var field : product.fields()) {
      var place = top;
      for (var key : field.sentAs()) {
        place = place.below(key);
      }
      place.kinds.add(field.kind());
    }
    return top;
  }

  List<String> path() {
    return path;
  }

  Set<Kind> kinds() {
    return kinds;
  }

  Collection<Shape> places() {
    return below.values();
  }

  /** Whether a message lists fields that have lost a value. */
  boolean hasUnknown() {
    return hasUnknown;
  }

  /** Whether a value has to show which of several types it has. */
  boolean isMixed() {
    return kinds.size() + (below.isEmpty() ? 0 : 1) > 1;
  }

  private Shape below(String key) {
    return below.computeIfAbsent(
        key,
        none ->
            new Shape(
                Stream.concat(path.stream(), Stream.of(key)).toList(),
                allowed == null ? null : allowed.below(key)));
  }

  /** Adds the types of a message, or of a section at this place. */
  void addKeys(JsonNode object) {
    for (var entry : object.properties()) {
      if (entry.getKey().equals(SchemaField.UNKNOWN)) {
        hasUnknown = true;
      } else if (entry.getKey().equals(ServiceColumns.SERVICE)) {
        // Even if it looks like an id or a time span.
        below(ServiceColumns.SERVICE).kinds.add(Kind.WORD);
      } else if (!entry.getKey().equals(Precision.COARSE)) {
        below(entry.getKey()).add(entry.getValue());
      }
    }
  }

  private void add(JsonNode value) {
    var kind = kind(value);
    if (kinds.contains(kind) || (allowed != null && allowed.accepts(value))) {
      return;
    }
    if (kind == null) {
      addKeys(value);
    } else {
      kinds.add(kind);
    }
  }

  /** Null for a section, a tally or a list, whose keys get columns of their own. */
  private @Nullable Kind kind(JsonNode value) {
    if (value.isBoolean()) {
      return Kind.FLAG;
    } else if (value.isNumber()) {
      return Kind.SIZE;
    } else if (value.isString()) {
      var text = value.stringValue();
      return IS_ID.matcher(text).matches()
          ? Kind.ID
          : text.contains(":") ? Kind.TIME_SPAN : Kind.WORD;
    } else if (!value.isObject() || value.isEmpty()) {
      return null;
    }
    var key = value.propertyNames().iterator().next();
    if (below.containsKey(key)) {
      return null;
    } else if (path.equals(List.of("components")) || IS_ID.matcher(key).matches()) {
      return Kind.MAP;
    }
    return IS_VERSION.matcher(key).matches() ? Kind.VERSION_TALLY : null;
  }
}
