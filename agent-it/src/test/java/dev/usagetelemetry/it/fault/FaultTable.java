package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of the faults that the campaign has tried, and of those that the host did not feel, by
 * family. contributing/faults.md shows it; {@code -Dit.write-pages=true} writes it there.
 */
public final class FaultTable {

  private static final String BEGIN = "<!-- Made by FaultTable: do not edit. -->\n";
  private static final String END = "<!-- end -->\n";

  private FaultTable() {}

  /** Deletes a family's results from earlier runs, since a fault may have a new name. */
  static void clear(String family) throws IOException {
    for (var row : rows(family)) {
      Files.delete(row);
    }
  }

  /** Saves the result of a fault for {@link #main}, which runs in another JVM. */
  static void save(String family, String fault, String row) throws IOException {
    var file = Integer.toHexString(fault.hashCode()) + ".tsv";
    Files.writeString(Files.createDirectories(folder(family)).resolve(file), row);
  }

  private static Path folder(String family) {
    return Built.target().resolve("faults").resolve(family);
  }

  private static List<Path> rows(String family) throws IOException {
    if (!Files.exists(folder(family))) {
      return List.of();
    }
    try (var files = Files.list(folder(family))) {
      return files.toList();
    }
  }

  /**
   * Prints the results, and compares them with the document. A family that has not run in this
   * build keeps its row.
   *
   * @param args the instant at which this build began
   */
  public static void main(String[] args) throws IOException {
    var seen = results(Instant.parse(args[0]));
    System.out.println("\n" + seen.markdown());
    var documented = documentedTable();
    var updated = FaultCounts.parse(documented).updatedBy(seen).markdown();
    if (Boolean.getBoolean("it.write-pages")) {
      Files.writeString(page(), Files.readString(page()).replace(documented, updated));
    } else if (!updated.equals(documented)) {
      throw new IllegalStateException(
          "contributing/faults.md is out of date, or a fault affected a host. Its table is:\n"
              + documented);
    }
  }

  /** The table that the document shows now. */
  static String documentedTable() throws IOException {
    var text = Files.readString(page());
    return text.substring(text.indexOf(BEGIN) + BEGIN.length(), text.indexOf(END));
  }

  private static Path page() {
    return Built.contributorsPages().resolve("faults.md");
  }

  /** Leaves out the results of earlier builds, which may be those of another jar. */
  static List<Path> savedSince(Instant begin, List<Path> rows) throws IOException {
    var saved = new ArrayList<Path>();
    for (var row : rows) {
      if (!Files.getLastModifiedTime(row).toInstant().isBefore(begin)) {
        saved.add(row);
      }
    }
    return saved;
  }

  private static FaultCounts results(Instant begin) throws IOException {
    var counts = new ArrayList<FaultCounts.Row>();
    for (var family : Family.all()) {
      var tried = savedSince(begin, rows(family.name()));
      var passed = 0;
      for (var row : tried) {
        passed += Verdicts.isPassed(Files.readString(row)) ? 1 : 0;
      }
      if (!tried.isEmpty()) {
        counts.add(new FaultCounts.Row(family.title(), family.examples(), tried.size(), passed));
      }
    }
    return new FaultCounts(counts);
  }
}
