package dev.usagetelemetry.collector.figures.days;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.advisory.RunningVersion;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.schema.SchemaField.Kind;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The components and libraries of a node, as two columns of a query.
 *
 * @param keys those of components as a message has them, and the ids of libraries; null if there
 *     are none
 * @param versions in the same order
 */
public record Components(@Nullable String keys, @Nullable String versions) {

  /** A character that no name and no version has. */
  private static final String BETWEEN = "\u001f";

  /** Only a fake message has more than 30 components. */
  private static final String OF_MAP = "nullif(array_to_string(%s(components)[1:30], chr(31)), '')";

  /** The two columns, as SQL. */
  public static String columns(Product product, Relation nodes) throws SQLException {
    var present = nodes.columns();
    var keys = new ArrayList<String>();
    var versions = new ArrayList<String>();
    if (present.contains(SchemaField.COMPONENTS)
        && product
            .field(SchemaField.COMPONENTS)
            .filter(map -> map.kind() == Kind.MAP)
            .isPresent()) {
      keys.add(OF_MAP.formatted("map_keys"));
      versions.add(OF_MAP.formatted("map_values"));
    }
    for (var library : product.libraries()) {
      var field = library.field();
      var version =
          present.contains(field.column()) ? DuckDb.quoteIdentifier(field.column()) : "NULL";
      keys.add(DuckDb.quoteLiteral(library.id()));
      versions.add(
          product.history().mayBeWithheld(field)
              ? "coalesce(nullif(%s, '%s'), '')".formatted(version, SchemaField.NONE)
              : "coalesce(%s, '')".formatted(version));
    }
    var hasLost =
        product.hasDeletedVersions()
            ? "true"
            : "list_has_any(%s, ['%s', '%s'])"
                .formatted(
                    SchemaField.UNKNOWN, SchemaField.COMPONENTS, SchemaField.UNKNOWN_VERSION);
    keys.add("if(%s, '%s', NULL)".formatted(hasLost, RunningVersion.LOST.id()));
    versions.add("if(%s, '', NULL)".formatted(hasLost));
    return "concat_ws(chr(31), %s), concat_ws(chr(31), %s)"
        .formatted(String.join(", ", keys), String.join(", ", versions));
  }

  /** In the order of their ids. A library that the node is known to lack is missing. */
  public List<RunningVersion> all() {
    if (keys == null || versions == null || keys.isEmpty()) {
      return List.of();
    }
    var names = keys.split(BETWEEN, -1);
    var values = versions.split(BETWEEN, -1);
    return IntStream.range(0, Math.min(names.length, values.length))
        .filter(at -> !values[at].equals(SchemaField.NONE))
        .mapToObj(at -> new RunningVersion(Products.idOfComponent(names[at]), values[at]))
        .distinct()
        .sorted(Comparator.comparing(RunningVersion::id).thenComparing(RunningVersion::version))
        .toList();
  }

  /** All parts of a node: its product, and then these. */
  public List<RunningVersion> inside(String product, @Nullable String version) {
    var own = new RunningVersion(product, requireNonNullElse(version, ""));
    return Stream.concat(Stream.of(own), all().stream()).toList();
  }
}
