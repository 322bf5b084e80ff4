package dev.usagetelemetry.collector.advisory;

import dev.usagetelemetry.collector.release.AsOf;
import dev.usagetelemetry.collector.schema.DownloadedJson;
import dev.usagetelemetry.collector.schema.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the OSV records in a file, a zip or a folder tree. A file may hold one record, several
 * records in sequence or in an array, or a response of OSV's API. A broken file fails the whole
 * read, unless it looks like a single record of a database export.
 */
final class OsvFiles {

  static final int MAX_RECORDS = 100_000;

  /** The limit for the JSON tokens in one file. As a tree, that many take up to 200 MB. */
  private static final int MAX_TOKENS = 3_000_000;

  private static final Pattern ABOUT_A_REPOSITORY =
      Pattern.compile(
          "(?i)(^|[/\\\\])(readme|licen[cs]e|notice|contributing|security|codeowners)(\\.(md|txt|rst|adoc))?$");

  private static final JsonMapper MAPPER =
      JsonMapper.builder(
              DownloadedJson.factory(
                  StreamReadConstraints.builder().maxTokenCount(MAX_TOKENS).build()))
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private static final Pattern LIST =
      Pattern.compile("\\s*+(\\[|\\{\\s*+\"(vulns|next_page_token)\")");
  private static final Pattern HIDDEN = Pattern.compile("(^|/)\\.[^./]");

  /**
   * The OSV records read from one source.
   *
   * @param written the latest modification day of its files; null for an empty folder, which may be
   *     a failed download and so does not mean "no advisories"
   * @param downloads the date of each zip and each API response
   * @param isWhole false if a file that may hold records could not be read
   */
  record Contents(
      Advisories.Source source,
      List<OsvRecord> records,
      List<ApiPage> pages,
      @Nullable LocalDate written,
      List<LocalDate> downloads,
      boolean isWhole) {

    /**
     * Returns the date of a source of advisories: that of its oldest download, or else of its
     * newest record, or else of its files. Downloads come first, so that a record added by the user
     * does not make an old export look fresh.
     */
    Optional<LocalDate> day(Instant now) {
      return downloads.stream()
          .min(Comparator.naturalOrder())
          .or(() -> newest(records, now))
          .or(() -> Optional.ofNullable(written));
    }
  }

  private final Advisories.Source source;
  private final Predicate<OsvPackage> isWanted;
  private final Instant now;
  private final List<LocalDate> downloads = new ArrayList<>();
  private final List<OsvRecord> records = new ArrayList<>();
  private final List<ApiPage> pages = new ArrayList<>();
  private final List<String> skipped = new ArrayList<>();
  private final List<String> broken = new ArrayList<>();
  private final Set<Path> folders = new HashSet<>();
  private final List<String> unread = new ArrayList<>();
  private boolean hasOtherFiles;
  private @Nullable LocalDate written;

  private OsvFiles(Advisories.Source source, Predicate<OsvPackage> isWanted, Instant now) {
    this.now = now;
    this.source = source;
    this.isWanted = isWanted;
  }

  /**
   * Reads all records of a source. An empty folder or list is no error.
   *
   * @throws IOException with one line that names the file and the cause
   */
  static Contents read(
      Advisories.Source source,
      Predicate<OsvPackage> isWanted,
      Instant now,
      Consumer<String> warnings)
      throws IOException {
    var files = new OsvFiles(source, isWanted, now);
    if (Files.isDirectory(source.path())) {
      files.folder(source.path());
    } else {
      files.file(source.path(), false);
    }
    files.reportLosses(source.path(), warnings);
    return new Contents(
        source,
        files.records,
        files.pages,
        files.written,
        files.downloads,
        files.broken.isEmpty() && files.unread.isEmpty());
  }

  /**
   * Returns the day of the latest modification in the records, ignoring times a day or more ahead.
   * It shows an export's real age, whereas a copied file has a new file time.
   */
  private static Optional<LocalDate> newest(List<OsvRecord> records, Instant now) {
    return records.stream()
        .map(OsvRecord::modified)
        .filter(time -> time.isAfter(Instant.MIN) && time.isBefore(now.plus(Duration.ofDays(1))))
        .max(Comparator.naturalOrder())
        .map(time -> LocalDate.ofInstant(time, ZoneOffset.UTC));
  }

  private void reportLosses(Path path, Consumer<String> warnings) throws IOException {
    // A broken file is an error if no record was read at all, or if the source has API responses,
    // where one file may hold all records of a package.
    if (!broken.isEmpty() && (records.isEmpty() || !pages.isEmpty())) {
      throw new IOException(broken.get(0));
    } else if (records.isEmpty() && (hasOtherFiles || !skipped.isEmpty())) {
      throw new IOException(path + " has no advisory in OSV's format, which is JSON");
    }
    if (!broken.isEmpty()) {
      warnings.accept(
          "These records are left out, so no version counts as unaffected: "
              + ShortList.of(broken));
    }
    if (!skipped.isEmpty()) {
      warnings.accept(
          "%s has JSON that is no OSV record, in %d places, first in %s"
              .formatted(path, skipped.size(), skipped.get(0)));
    }
    if (!unread.isEmpty()) {
      warnings.accept(
          "%s has YAML or archives, which are not read, such as %s. No version counts as unaffected until they are converted or removed"
              .formatted(path, unread.get(0)));
    }
  }

  private void folder(Path folder) throws IOException {
    if (!folders.add(folder.toRealPath())) {
      return;
    }
    try (var entries = Files.list(folder)) {
      for (var entry : entries.sorted().toList()) {
        if (String.valueOf(entry.getFileName()).startsWith(".")) {
          continue;
        }
        if (Files.isDirectory(entry)) {
          folder(entry);
        } else if (endsWith(entry.toString(), ".zip") || takes(entry.toString())) {
          file(entry, source.product() == null);
        }
      }
    }
  }

  /**
   * Returns whether a file is to be read, which requires the extension .json or .jsonl. Other files
   * are noted for later warnings or errors.
   */
  private boolean takes(String name) {
    var isJson = endsWith(name, ".json", ".jsonl");
    // A README or the like is expected in a product's own advisory repository, which may have no
    // advisory yet. A database export is never empty.
    var isExpected = source.product() != null && ABOUT_A_REPOSITORY.matcher(name).find();
    hasOtherFiles |= !isJson && !isExpected;
    if (endsWith(name, ".yaml", ".yml", ".zip", ".gz", ".tgz")) {
      unread.add(OsvRecord.line(name));
    }
    return isJson;
  }

  private static boolean endsWith(String name, String... endings) {
    return Stream.of(endings).anyMatch(name.toLowerCase(Locale.ROOT)::endsWith);
  }

  private void file(Path file, boolean isOfAnExport) throws IOException {
    var recordsBefore = records.size();
    var pagesBefore = pages.size();
    if (OsvZip.matches(file)) {
      OsvZip.read(
          file,
          name -> !HIDDEN.matcher(name).find() && takes(name),
          (name, bytes) -> json(name, bytes, true));
      var own = records.subList(recordsBefore, records.size());
      if (!own.isEmpty()) {
        noteWritten(file);
        downloads.add(
            newest(own, now).filter(day -> pages.size() == pagesBefore).orElse(AsOf.written(file)));
      }
    } else if (endsWith(file.toString(), ".gz", ".tgz")) {
      throw new IOException(file + " is an archive, but no zip: unpack it first");
    } else if (endsWith(file.toString(), ".yaml", ".yml")) {
      throw new IOException(file + " is YAML: convert it to JSON");
    } else {
      json(file.toString(), TextFile.bytes(file), isOfAnExport);
      noteWritten(file);
      if (pages.size() > pagesBefore) {
        downloads.add(AsOf.written(file));
      }
    }
  }

  private void noteWritten(Path file) throws IOException {
    var day = AsOf.written(file);
    written = written == null || day.isAfter(written) ? day : written;
  }

  private void json(String name, byte[] bytes, boolean isOfAnExport) throws IOException {
    var before = records.size();
    var fault = parse(name, bytes).map(cause -> name + cause).orElse(null);
    if (fault == null) {
      return;
    } else if (!isOfAnExport
        || records.size() > before
        || LIST.matcher(TextFile.decodeLeniently(bytes)).lookingAt()) {
      throw new IOException(fault);
    }
    broken.add(fault);
  }

  /** Adds the records of a file. Returns any error as a phrase to append to the file's name. */
  private Optional<String> parse(String name, byte[] bytes) throws IOException {
    try (var json = MAPPER.createParser(bytes)) {
      if (json.nextToken() == null) {
        return Optional.of(" is empty: download it again");
      }
      do {
        value(json, name);
      } while (json.nextToken() != null);
      return Optional.empty();
    } catch (JacksonException invalid) {
      var cause = DownloadedJson.fault(invalid, "too many values");
      if (TextFile.isMalformedUtf8(invalid)) {
        // Exports are UTF-8, so this is a user's own record, which is never just left out.
        throw new IOException(name + cause, invalid);
      }
      return Optional.of(cause);
    }
  }

  private void value(JsonParser json, String name) throws IOException {
    if (json.isExpectedStartArrayToken()) {
      while (json.nextToken() != JsonToken.END_ARRAY) {
        add(MAPPER.readTree(json), name);
      }
      return;
    }
    var value = MAPPER.readTree(json);
    var isLast = value.path("next_page_token").stringValue("").isEmpty();
    if (value.has("vulns") || !isLast) {
      var first = records.size();
      for (var each : value.path("vulns")) {
        add(each, name);
      }
      requireRoom(name);
      pages.add(ApiPage.of(name, records.subList(first, records.size()), isLast));
    } else if (!value.isObject() || !value.isEmpty()) {
      add(value, name);
    }
  }

  private void add(JsonNode json, String name) throws IOException {
    requireRoom(name);
    if (OsvRecord.matches(json)) {
      records.add(OsvRecord.of(json, isWanted));
    } else {
      skipped.add(name);
    }
  }

  private void requireRoom(String name) throws IOException {
    if (records.size() + skipped.size() + pages.size() >= MAX_RECORDS) {
      throw new IOException("%s makes it more than 100,000 records".formatted(name));
    }
  }
}
