package dev.usagetelemetry.collector.opensearch;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.schema.SchemaField;
import java.io.IOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * The JSON documents that an administrator installs in OpenSearch before the first message is
 * stored.
 */
public enum SetupDocument {
  TEMPLATE("template"),
  /**
   * The role with the least permissions that the command {@code store} needs to write documents.
   */
  STORE_ROLE("store-role"),
  /** The role that lets the command {@code publish} read documents. */
  PUBLISH_ROLE("publish-role");

  private final String name;

  SetupDocument(String name) {
    this.name = name;
  }

  /**
   * Returns this document as pretty-printed JSON. The index template depends on the products'
   * fields.
   */
  public String json(Products products) throws IOException {
    try (var in =
        requireNonNull(SetupDocument.class.getResourceAsStream("/opensearch/" + name + ".json"))) {
      var document = JsonMapper.shared().readTree(in);
      if (this == TEMPLATE) {
        disableMapIndexing(document, products);
      }
      return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document);
    }
  }

  /**
   * Adds rules to the index template that disable indexing of map fields, because each key of a map
   * would become a field of the index.
   */
  private static void disableMapIndexing(JsonNode template, Products products) {
    var rules = (ArrayNode) template.at("/template/mappings/dynamic_templates");
    products.all().stream()
        .flatMap(product -> product.fields().stream())
        .filter(field ->
            field.kind() == SchemaField.Kind.MAP || field.kind() == SchemaField.Kind.VERSION_TALLY)
        .map(SchemaField::sentKey)
        .distinct()
        .forEach(column -> {
          var rule = rules.addObject().putObject(column);
          rule.put("path_match", "message." + column);
          rule.putObject("mapping").put("type", "object").put("enabled", false);
        });
  }

  @Override
  public String toString() {
    return name;
  }
}
