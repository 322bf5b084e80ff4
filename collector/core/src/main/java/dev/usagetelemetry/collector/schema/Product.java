package dev.usagetelemetry.collector.schema;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * A product whose messages the collector accepts, with all its releases.
 *
 * @param id the last part of the URL that its messages are sent to
 * @param name as people know it
 * @param document the JSON Schema of its newest release
 * @param allowed what any release may send
 * @param fields of all releases; those of the newest first, in the order of its schema
 * @param deprecations also of features that only earlier releases have
 * @param hasDeletedVersions whether the versions of its components or of a library were deleted
 */
public record Product(
    String id,
    String name,
    JsonNode document,
    Allowed allowed,
    List<SchemaField> fields,
    List<Deprecation> deprecations,
    List<Library> libraries,
    boolean hasDeletedVersions,
    History history) {
  private static final String TITLE = "Usage telemetry of ";

  static Product of(String id, History history, boolean hasDeletedVersions) {
    var document = history.newest().document();
    var title = document.path("title").asString(id);
    var name = title.startsWith(TITLE) ? title.substring(TITLE.length()) : title;
    return new Product(
        id,
        name,
        document,
        Allowed.by(history.releases()),
        history.fields(),
        history.deprecations(),
        libraries(id, history),
        hasDeletedVersions,
        history);
  }

  private static List<Library> libraries(String id, History history) {
    var libraries = new LinkedHashMap<String, Library>();
    for (var field : history.fields()) {
      if (field.kind() == SchemaField.Kind.WORD && field.words().isEmpty()) {
        var packages = packages(history, field.sentAs());
        if (!packages.isEmpty()) {
          var library = Library.of(id, field, packages);
          libraries.putIfAbsent(library.id(), library);
        }
      }
    }
    return List.copyOf(libraries.values());
  }

  /**
   * The id of the profile whose messages the schema describes. A vendor may have given the product
   * another one. Schemas up to 1.0.0-rc.2 do not say.
   */
  public Optional<String> profile() {
    return history.newest().profile();
  }

  /** The URLs of its packages, from the newest release that names any. Up to 1.0.0, none does. */
  public List<String> packages() {
    return packages(history, List.of());
  }

  private static List<String> packages(History history, List<String> path) {
    return history.releases().stream()
        .map(release -> release.packages(path))
        .reduce(List.of(), (older, newer) -> newer.isEmpty() ? older : newer);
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
