package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.schema.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the records in a file, or in the JSON files below a folder. A file has a record, several in
 * a row or in an array, or an answer of OSV's API. A file that is broken stops the collector: a
 * missing record would show exposed installations as unaffected.
 */
final class OsvFiles {

  private static final int MOST = 100_000;

  /** In one file. As a tree, they take up to 200 MB. */
  private static final int MOST_TOKENS = 3_000_000;

  private static final JsonMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .enable(
                      JsonReadFeature.ALLOW_JAVA_COMMENTS,
                      JsonReadFeature.ALLOW_YAML_COMMENTS,
                      JsonReadFeature.ALLOW_TRAILING_COMMA)
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxTokenCount(MOST_TOKENS).build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private final List<OsvRecord> records = new ArrayList<>();
  private final List<Path> skipped = new ArrayList<>();
  private final Set<Path> folders = new HashSet<>();
  private final List<Path> unread = new ArrayList<>();
  private boolean hasOtherFiles;

  private OsvFiles() {}

  /**
   * The records; none for an empty folder or an empty list.
   *
   * @throws IOException with one line that names the file and the cause
   */
  static List<OsvRecord> read(Path path, Consumer<String> warnings) throws IOException {
    var files = new OsvFiles();
    if (Files.isDirectory(path)) {
      files.folder(path);
    } else {
      files.file(path);
    }
    if (files.records.isEmpty() && (files.hasOtherFiles || !files.skipped.isEmpty())) {
      throw new IOException(path + " has no advisory in OSV's format, which is JSON");
    } else if (!files.skipped.isEmpty()) {
      warnings.accept(
          "%s has JSON that is no OSV record, in %d places, first in %s"
              .formatted(path, files.skipped.size(), files.skipped.get(0)));
    }
    if (!files.unread.isEmpty()) {
      warnings.accept(
          "%s has YAML or archives, which are not read, such as %s"
              .formatted(path, files.unread.get(0)));
    }
    return files.records;
  }

  private void folder(Path folder) throws IOException {
    if (!folders.add(folder.toRealPath())) {
      return;
    }
    try (var entries = Files.list(folder)) {
      for (var entry : entries.sorted().toList()) {
        var name = String.valueOf(entry.getFileName()).toLowerCase(Locale.ROOT);
        if (name.startsWith(".")) {
          continue;
        }
        if (Files.isDirectory(entry)) {
          folder(entry);
        } else if (name.endsWith(".json") || name.endsWith(".jsonl")) {
          file(entry);
        } else {
          hasOtherFiles = true;
          if (isYaml(name) || isArchive(name)) {
            unread.add(entry);
          }
        }
      }
    }
  }

  private static boolean isYaml(String name) {
    return name.endsWith(".yaml") || name.endsWith(".yml");
  }

  private static boolean isArchive(String name) {
    return name.endsWith(".zip") || name.endsWith(".gz") || name.endsWith(".tgz");
  }

  private void file(Path file) throws IOException {
    var name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    if (isArchive(name)) {
      throw new IOException(file + " is an archive: unpack it first");
    } else if (isYaml(name)) {
      throw new IOException(file + " is YAML: convert it to JSON");
    }
    try (var json = MAPPER.createParser(TextFile.read(file))) {
      if (json.nextToken() == null) {
        throw new IOException(file + " is empty: download it again");
      }
      do {
        value(json, file);
      } while (json.nextToken() != null);
    } catch (UnexpectedEndOfInputException cut) {
      throw new IOException(file + " ends in the middle of its JSON: download it again", cut);
    } catch (StreamConstraintsException excessive) {
      throw new IOException(file + " is nested too deeply, or has too many values", excessive);
    } catch (JacksonException broken) {
      var at = broken.getLocation();
      var place =
          at == null ? "" : ", line %d, column %d,".formatted(at.getLineNr(), at.getColumnNr());
      throw new IOException(file + place + " is not valid JSON", broken);
    }
  }

  private void value(JsonParser json, Path file) throws IOException {
    if (json.isExpectedStartArrayToken()) {
      while (json.nextToken() != JsonToken.END_ARRAY) {
        add(MAPPER.readTree(json), file);
      }
      return;
    }
    var value = MAPPER.readTree(json);
    if (value.has("vulns") || (value.isObject() && value.isEmpty())) {
      for (var each : value.path("vulns")) {
        add(each, file);
      }
    } else {
      add(value, file);
    }
  }

  private void add(JsonNode json, Path file) throws IOException {
    if (records.size() + skipped.size() >= MOST) {
      throw new IOException("%s makes it more than 100,000 records".formatted(file));
    } else if (OsvRecord.matches(json)) {
      records.add(OsvRecord.of(json));
    } else {
      skipped.add(file);
    }
  }
}
