package dev.usagetelemetry.collector.opensearch;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.schema.Products;
import dev.usagetelemetry.collector.schema.SchemaField;
import java.io.IOException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** Documents that an administrator puts into OpenSearch before the first message comes. */
public enum Preparation {
  /** How fields are indexed. */
  TEMPLATE("template"),
  /** Only the rights that a user needs to write documents. */
  STORE_ROLE("store-role"),
  /** The rights that a user needs to read them. */
  PUBLISH_ROLE("publish-role");

  private final String name;

  Preparation(String name) {
    this.name = name;
  }

  /** As JSON. */
  public String json(Products products) throws IOException {
    try (var in =
        requireNonNull(Preparation.class.getResourceAsStream("/opensearch/" + name + ".json"))) {
      var document = JsonMapper.shared().readTree(in);
      if (this == TEMPLATE) {
        leaveOutNames(document, products);
      }
      return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(document);
    }
  }

  /** Does not index maps: each of their names would become a field of the index. */
  private static void leaveOutNames(JsonNode template, Products products) {
    var rules = (ArrayNode) template.at("/template/mappings/dynamic_templates");
    products.all().stream()
        .flatMap(product -> product.fields().stream())
        .filter(
            field ->
                field.kind() == SchemaField.Kind.MAP
                    || field.kind() == SchemaField.Kind.VERSION_TALLY)
        .map(SchemaField::sentKey)
        .distinct()
        .forEach(
            column -> {
              var rule = rules.addObject().putObject(column);
              rule.put("path_match", "message." + column);
              rule.putObject("mapping").put("type", "object").put("enabled", false);
            });
  }

  /** As it is named on the command line. */
  @Override
  public String toString() {
    return name;
  }
}
