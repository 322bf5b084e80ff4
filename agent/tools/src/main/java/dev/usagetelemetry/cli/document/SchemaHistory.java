package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.OwnJar;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.report.FieldSet;
import java.io.File;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets a schema name its release and carry those before it, so that a collector needs only the
 * newest one. Each earlier release is a JSON Merge Patch (RFC 7396) for the one after it. They are
 * constants in {@code $defs}, which a validator ignores.
 */
public final class SchemaHistory {
  private static final String RELEASE = "release";
  private static final String EARLIER = "earlier";
  private static final String LAST = "last";
  private static final String FIELDS = "fields";
  private static final String DEFINITIONS = "$defs";

  private SchemaHistory() {}

  /** The file in a vendor's jar with what {@link #toBake} returns. */
  public static String entry(String id) {
    return "agent" + resource(id);
  }

  private static String resource(String id) {
    return "/releases/" + id + ".json";
  }

  /**
   * What a new jar has to know to write its schema and its documents.
   *
   * @param release its version; empty if it is not known
   * @param since the jar of the last release
   * @param lastFields what that jar may send, as {@link OldFields#line} returns it
   */
  public static String toBake(
      String id, String release, @Nullable File since, @Nullable String lastFields)
      throws IOException {
    var baked = JsonNodeFactory.instance.objectNode().put(RELEASE, release);
    if (since != null) {
      // A jar up to 1.0.0 names no release in its schema, but may have the setting.
      var version = OldFields.brand(since).getProperty("version", "");
      OldFields.dictionary(since, id, "json-schema")
          .map(JsonMapper.shared()::readTree)
          .ifPresent(last -> baked.set(LAST, named(last, version)));
      // The history for opt-ins does not say which product a set belongs to.
      var sets = baked.putArray(FIELDS).add(lastFields);
      JsonMapper.shared()
          .readTree(OldFields.text(since, entry(id)))
          .path(FIELDS)
          .forEach(sets::add);
    }
    return baked.toString();
  }

  private static JsonNode baked(String id) {
    return JsonMapper.shared()
        .readTree(Objects.requireNonNullElse(OwnJar.text(resource(id)), "{}"));
  }

  /** The version of a product that this jar is for; empty if it is not known. */
  static String release(String id) {
    return baked(id).path(RELEASE).asString("");
  }

  /** The changes since each earlier release that this jar knows of, the newest first. */
  static List<FieldChanges> changes(String id, FieldSet now) {
    var changes = new ArrayList<FieldChanges>();
    for (var line : baked(id).path(FIELDS)) {
      changes.add(new FieldChanges(FieldSet.of(line.asString()), now));
    }
    return changes;
  }

  /** The schema of a profile, with the releases that this jar knows of. */
  static String ofThisJar(Profile profile) {
    var baked = baked(profile.id());
    return of(
        MessageSchema.of(profile),
        baked.path(RELEASE).asString(""),
        baked.optional(LAST).map(JsonNode::toString));
  }

  /**
   * Adds to a schema.
   *
   * @param release its version; empty if it is not known
   * @param last the schema of the release before, as this method has returned it
   */
  public static String of(String schema, String release, Optional<String> last) {
    var document = named(JsonMapper.shared().readTree(schema), release);
    if (last.isPresent()) {
      var before = JsonMapper.shared().readTree(last.get());
      var older = before.path(DEFINITIONS).path(EARLIER).path("const");
      if (before.path(DEFINITIONS) instanceof ObjectNode definitions) {
        definitions.remove(EARLIER);
      }
      var patches = JsonNodeFactory.instance.arrayNode().add(patch(document, before));
      older.forEach(patches::add);
      document.withObjectProperty(DEFINITIONS).putObject(EARLIER).set("const", patches);
    }
    return MessageSchema.printed(document);
  }

  /**
   * The schema of a built-in profile.
   *
   * @param released its earlier sets of fields, the oldest first. One that has only fewer fields
   *     tells a collector nothing
   */
  public static String ofBuiltIn(Profile profile, List<FieldSet> released) {
    var today =
        FieldSet.of(profile, BuiltIn.includedComponents(), Precision.EXACT, Ids.PERIOD)
            .fields()
            .entrySet();
    Optional<String> last = Optional.empty();
    for (var set : released) {
      if (!today.containsAll(set.fields().entrySet())) {
        last = Optional.of(of(MessageSchema.of(profile, set), "", last));
      }
    }
    return of(MessageSchema.of(profile), "", last);
  }

  private static JsonNode named(JsonNode schema, String release) {
    if (!release.isEmpty() && !schema.path(DEFINITIONS).has(RELEASE)) {
      schema.withObjectProperty(DEFINITIONS).putObject(RELEASE).put("const", release);
    }
    return schema;
  }

  private static JsonNode patch(JsonNode from, JsonNode to) {
    if (!from.isObject() || !to.isObject()) {
      return to;
    }
    var patch = JsonNodeFactory.instance.objectNode();
    from.propertyNames().stream().filter(key -> !to.has(key)).forEach(patch::putNull);
    to.forEachEntry(
        (key, value) -> {
          if (!value.equals(from.path(key))) {
            patch.set(key, patch(from.path(key), value));
          }
        });
    return patch;
  }
}
