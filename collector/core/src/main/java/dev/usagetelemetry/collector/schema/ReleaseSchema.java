package dev.usagetelemetry.collector.schema;

import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What one release of a product can send.
 *
 * @param document its JSON Schema, without those of earlier releases
 */
public record ReleaseSchema(
    JsonNode document, List<SchemaField> fields, List<Deprecation> deprecations) {
  /** The version that its servers report; empty if the schema does not say. */
  public Optional<String> version() {
    return Annotations.of(document).text("release");
  }

  /** The id of its profile. Schemas up to 1.0.0-rc.2 do not say. */
  public Optional<String> profile() {
    return Annotations.of(document).text("profile");
  }

  /** The URLs of the packages of the field at a path; for an empty path, those of the product. */
  List<String> packages(List<String> path) {
    var schema = document;
    for (var key : path) {
      schema = schema.path("properties").path(key);
    }
    return schema.at("/$defs/packages/const").valueStream().map(url -> url.asString("")).toList();
  }

  /** Whether it says that its jar asks for no opt-in. Schemas up to 1.1.0 do not say. */
  boolean isOptOut() {
    return Annotations.of(document).has("consent", "opt-out");
  }
}
