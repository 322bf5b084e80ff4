package dev.usagetelemetry.collector.release;

import dev.usagetelemetry.collector.schema.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Reads a version list that a user maintains, and warns about the lines that it does not
 * understand.
 */
final class ListFile {

  /** Longer lines are reported as unreadable, because parsing them would be slow. */
  private static final int MAX_LINE_LENGTH = 10_000;

  private static final int MAX_WARNINGS = 20;

  private static final String UNREAD =
      "is not a known product with its versions, such as \"kafka 4.4.0\"";

  private static final String AMBIGUOUS =
      "has an ambiguous date, which is left out: write year, month and day, as in 2026-12-31";

  /** Matches what a malformed byte is decoded to, and the NUL of UTF-16 without a mark. */
  private static final Pattern GARBLED = Pattern.compile("[\\uFFFD\\x00]");

  private ListFile() {}

  static List<Entry> read(Path file, String text, Subjects subjects, Consumer<String> warnings)
      throws IOException {
    ReleasedVersions.requireWithinLimit(file, text.lines().count(), "lines");
    var reader =
        new LineReader(subjects, text.lines().filter(line -> line.length() <= MAX_LINE_LENGTH));
    var all = new ArrayList<Entry>();
    var problems = new ArrayList<String>();
    var number = 0;
    for (var line : text.lines().toList()) {
      number++;
      if (GARBLED.matcher(LineReader.withoutComment(line)).find()) {
        throw new IOException("%s, line %d,%s".formatted(file, number, TextFile.NOT_UTF_8));
      }
      var entries = line.length() > MAX_LINE_LENGTH ? null : reader.read(line).orElse(null);
      if (entries == null || entries.stream().anyMatch(Entry::isAmbiguous)) {
        problems.add("line %d, %s".formatted(number, entries == null ? UNREAD : AMBIGUOUS));
      }
      if (entries != null) {
        all.addAll(entries);
        ReleasedVersions.requireWithinLimit(file, all.size(), "releases");
      }
    }
    summary(all, problems).forEach(problem -> warnings.accept(file + problem));
    return all;
  }

  /** Returns the warnings about a list, each as the text to append to the file's name. */
  private static List<String> summary(List<Entry> entries, List<String> problems) {
    if (entries.isEmpty() && problems.size() != 1) {
      return List.of(
          " has no releases: it is neither a list with lines such as \"tomcat 8.5\" nor JSON from endoflife.date");
    }
    var summary = new ArrayList<String>();
    problems.stream().limit(MAX_WARNINGS).forEach(problem -> summary.add(", " + problem));
    if (problems.size() > MAX_WARNINGS) {
      summary.add(" has %d more such lines".formatted(problems.size() - MAX_WARNINGS));
    }
    if (entries.stream().anyMatch(Entry::isLineWithOneDate)
        && entries.stream().allMatch(entry -> entry.release().supportEnds() == null)) {
      summary.add(
          " has no end of support: that is the second date, as in \"tomcat 8.5 2016-03-17 2024-03-31\"");
    }
    return List.copyOf(summary);
  }
}
