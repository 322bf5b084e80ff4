package dev.usagetelemetry.cli.document;

import dev.usagetelemetry.cli.BuiltIn;
import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Documents;
import dev.usagetelemetry.cli.ListsOption;
import dev.usagetelemetry.cli.NamedProfile;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.report.FieldSet;
import dev.usagetelemetry.settings.BadSetting;
import dev.usagetelemetry.settings.Brand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Documents every field that a product may send and every method that its profile hooks. It also
 * writes the JSON Schema and the privacy documents.
 */
@picocli.CommandLine.Command(
    name = "dictionary",
    description = "Lists every field that a product may send, with its type and meaning.")
public final class DictionaryCommand extends Command {

  enum Format {
    MARKDOWN,
    JSON_SCHEMA,
    HTML,
    NOTICE,
    RECORD,
    REVIEW,
    FIELDS;

    @Override
    public String toString() {
      return word(this);
    }
  }

  @Parameters(
      paramLabel = "PROFILE",
      description =
          "The id of a built-in profile, such as kafka, the name in its disclosure, or a file.")
  private Path name;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "markdown",
      description = {
        "markdown: tables of the fields and hooks (default)",
        "json-schema: the JSON Schema of the messages",
        "html: a web page",
        "notice: TELEMETRY.md, to put next to your README",
        "record: a record of processing activities",
        "review: answers for a foundation or a security team",
        "fields: one line for scripts, with a fingerprint of all fields, then each field and its type"
      })
  private Format format;

  @Mixin private ListsOption lists;

  @Option(
      names = "--facts",
      paramLabel = "FILE",
      description = {
        "For html, notice, record and review: a JSON object with the facts that only you know:"
            + " controller, contact, purpose, retention, and optionally legalBasis, recipients,"
            + " processor, location, access and figures. Default: those baked into this jar."
      })
  private @Nullable File facts;

  @Option(
      names = "--diff",
      paramLabel = "OLD",
      description = {
        "An older jar or an older profile file. Shows which fields were added, changed or removed."
      })
  private @Nullable File old;

  @Option(
      names = "--fail-on",
      paramLabel = "CHANGE",
      split = ",",
      description =
          "With --diff: the changes of a field that exit with 1: added, removed, grown (a new token),"
              + " shrunk (a token is gone), retyped, or changed (any of the last three).")
  private List<FieldChanges.Kind> forbidden = List.of();

  @Option(
      names = "--to",
      paramLabel = "FOLDER",
      description =
          "Writes all documents and the schema into this folder, in place of one format. Each other product of a branded jar gets a subfolder.")
  private @Nullable Path folder;

  @Override
  public Integer call() throws BadSetting, IOException {
    if (old == null && !forbidden.isEmpty()) {
      throw usageError("--fail-on needs --diff");
    }
    var asked = DocumentedProfile.read(name, lists, err());
    var products = new LinkedHashMap<>(Map.of(asked.id(), asked));
    BuiltIn.namedProducts().forEach(id -> products.computeIfAbsent(id, NamedProfile::read));
    var known = facts == null ? VendorFacts.ofThisJar() : VendorFacts.of(facts);
    var before = fieldsBefore(asked, products.keySet());
    var failures = new ArrayList<>(removedProfiles());
    var documented = folder == null ? List.of(asked) : List.copyOf(products.values());
    for (var profile : documented) {
      var processing = Processing.of(profile, known);
      var last = before.get(profile.id());
      var changes = last == null ? null : new FieldChanges(last, fieldsNow(profile, processing));
      var changed = changes == null ? "" : changes.markdown();
      var label = documented.size() > 1 ? profile.id() + ": " : "";
      if (folder != null) {
        writeAll(folder, profile.id().equals(asked.id()) ? "" : profile.id(), processing, changed);
        out()
            .print(
                changed.isEmpty() || label.isEmpty()
                    ? changed
                    : "# " + profile.id() + "\n\n" + changed + "\n");
      } else {
        out()
            .print(
                changes != null && format != Format.REVIEW
                    ? changed
                    : document(format, processing, changed));
      }
      for (var change : changes == null ? List.<FieldChanges.Change>of() : changes.all()) {
        change
            .kinds()
            .filter(forbidden::contains)
            .forEach(kind -> failures.add(label + kind.of(change.key())));
      }
    }
    if (!failures.isEmpty()) {
      out().flush();
      throw new Failed(String.join(", ", failures));
    }
    return SUCCESS;
  }

  /** Returns the fields of {@code --diff} by product. A product that is new has had no fields. */
  private Map<String, FieldSet> fieldsBefore(Profile asked, Set<String> ids)
      throws BadSetting, IOException {
    if (old == null) {
      return Map.of();
    } else if (!OldFields.isJar(old)) {
      return Map.of(asked.id(), OldFields.ofProfile(old));
    }
    var before = new HashMap<String, FieldSet>();
    ids.forEach(id -> before.put(id, new FieldSet(Map.of())));
    OldFields.lines(old, List.copyOf(ids)).forEach((id, line) -> before.put(id, FieldSet.of(line)));
    return Map.copyOf(before);
  }

  /**
   * For a profile's file, a jar without a brand takes that of the old jar, so that the vendor's
   * settings and choice of components do not appear as changes of the profile.
   */
  private FieldSet fieldsNow(Profile profile, Processing processing)
      throws BadSetting, IOException {
    return old != null
            && Files.isRegularFile(name)
            && OldFields.isJar(old)
            && Brand.read().isEmpty()
        ? OldFields.ifBakedInto(old, profile)
        : processing.fields();
  }

  /** Guarding a whole jar against removed fields also guards it against a removed profile. */
  private List<String> removedProfiles() throws BadSetting, IOException {
    if (folder == null
        || old == null
        || !OldFields.isJar(old)
        || !forbidden.contains(FieldChanges.Kind.REMOVED)) {
      return List.of();
    }
    return OldFields.profilesOf(old).stream()
        .filter(id -> !Brand.includes(BuiltIn.named(), id))
        .map(id -> FieldChanges.Kind.REMOVED.of("the profile " + id))
        .toList();
  }

  /**
   * Writes the dictionary, the privacy documents and the JSON Schema into a folder. The schema's
   * file is named after the profile's id, because the collector takes the product's id from that
   * name.
   *
   * @param subfolder where the documents go. The schemas of all products share one folder.
   */
  private static void writeAll(Path folder, String subfolder, Processing processing, String changes)
      throws IOException {
    var files =
        Map.of(
            Format.MARKDOWN, "dictionary.md",
            Format.JSON_SCHEMA, "schema/" + processing.dictionary().profile().id() + ".json",
            Format.HTML, "what-we-collect.html",
            Format.NOTICE, "TELEMETRY.md",
            Format.RECORD, "record.md",
            Format.REVIEW, "review.md");
    Files.createDirectories(folder.resolve("schema"));
    var own = Files.createDirectories(folder.resolve(subfolder));
    for (var file : files.entrySet()) {
      var to = file.getKey() == Format.JSON_SCHEMA ? folder : own;
      Files.writeString(to.resolve(file.getValue()), document(file.getKey(), processing, changes));
    }
  }

  private static String document(Format format, Processing processing, String changes) {
    var profile = processing.dictionary().profile();
    return switch (format) {
      case MARKDOWN -> Documents.write("dictionary.md", processing);
      case JSON_SCHEMA -> SchemaHistory.ofThisJar(profile);
      case HTML -> Documents.write("what-we-collect.html", processing);
      case NOTICE -> Documents.write("notice.md", processing);
      case RECORD -> Documents.write("record.md", processing);
      case FIELDS -> processing.fields().line() + "\n";
      case REVIEW -> {
        var baked = SchemaHistory.changes(profile.id(), processing.fields());
        var news = changes.isEmpty() && !baked.isEmpty() ? baked.get(0).markdown() : changes;
        yield Documents.write(
            "review.md", Map.of("processing", processing, "changes", news.stripTrailing()));
      }
    };
  }
}
