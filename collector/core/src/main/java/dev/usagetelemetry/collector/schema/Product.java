package dev.usagetelemetry.collector.schema;

import com.networknt.schema.Schema;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A product whose messages the collector accepts.
 *
 * @param id the last part of the URL that its messages are sent to
 * @param name as people know it
 * @param document its JSON Schema
 * @param schema the same, for validation
 * @param fields the leaves of the schema, in its order
 * @param deprecations what it marks as deprecated
 */
public record Product(
    String id,
    String name,
    JsonNode document,
    Schema schema,
    List<SchemaField> fields,
    List<Deprecation> deprecations) {

  /**
   * The id of the profile whose messages the schema describes. A vendor may have given the product
   * another one. Schemas up to 1.0.0-rc.2 do not say.
   */
  public Optional<String> profile() {
    return Annotations.of(document).text("profile");
  }

  /** Whether its messages tell one node from another. */
  public boolean hasNodes() {
    return fields.stream().anyMatch(SchemaField::isNode);
  }

  /**
   * Whether a node keeps its id when it starts again. A schema that does not say so is from an
   * earlier version of the agent.
   */
  public boolean idsOutliveProcess() {
    return !Annotations.of(document).has("ids", "process");
  }

  /** Empty if its nodes are peers, or if the schema does not say. */
  public Optional<Leaders> leaders() {
    return Annotations.of(document.at("/properties/cluster/properties/nodeState"))
        .value("leaders", Leaders.values());
  }

  /** The field at a path. */
  public Optional<SchemaField> field(String... path) {
    return fields.stream().filter(field -> field.path().equals(List.of(path))).findFirst();
  }
}
