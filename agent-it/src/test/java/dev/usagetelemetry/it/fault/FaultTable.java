package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The table of the faults that the campaign has tried, and of those that the host did not feel, by
 * family. docs/safety.md shows it; {@code -Dit.write-pages=true} writes it there.
 */
public final class FaultTable {

  static final String BEGIN = "<!-- Made by FaultTable: do not edit. -->\n";
  static final String END = "<!-- end -->\n";

  private static final String HEAD =
      """
      | what goes wrong | for example | tried | passed |
      |---|---|---|---|
      """;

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
   * Prints the results of this run, and compares them with the document.
   *
   * @param unused none
   */
  public static void main(String[] unused) throws Exception {
    var results = read();
    var seen = table(results);
    System.out.println("\n" + seen);
    var document = page();
    if (Boolean.getBoolean("it.write-pages")) {
      var old = Files.readString(document);
      Files.writeString(document, old.replace(documentedTable(), seen));
    } else if (!isDocumented(results)) {
      throw new IllegalStateException(
          "docs/safety.md is out of date, or a fault affected a host. Its table is:\n"
              + documentedTable());
    }
  }

  /** Whether the document has the results; a run may have tried only some of the families. */
  private static boolean isDocumented(List<String> results) throws IOException {
    var documented = documentedTable();
    return Family.all().stream()
        .map(family -> line(family, results))
        .allMatch(line -> line.endsWith(" 0 | 0 |\n") || documented.contains(line));
  }

  /** The table that the document shows now. */
  static String documentedTable() throws IOException {
    var text = Files.readString(page());
    return text.substring(text.indexOf(BEGIN) + BEGIN.length(), text.indexOf(END));
  }

  private static Path page() {
    return Built.documents().resolve("safety.md");
  }

  /** The table as it is if all faults have held. */
  static String tableIfAllPass() throws Exception {
    var rows = new ArrayList<String>();
    for (var family : Family.all()) {
      for (var i = 0; i < family.size(); i++) {
        rows.add(family.name() + "\tx\tpassed");
      }
    }
    return table(rows);
  }

  /** The results of the last run of each family. */
  private static List<String> read() throws IOException {
    var all = new ArrayList<String>();
    for (var family : Family.all()) {
      for (var row : rows(family.name())) {
        all.add(Files.readString(row));
      }
    }
    return all;
  }

  private static String table(List<String> rows) {
    var table = new StringBuilder(HEAD);
    for (var family : Family.all()) {
      table.append(line(family, rows));
    }
    return table.append(line("**all**", "", rows)).toString();
  }

  private static String line(Family family, List<String> rows) {
    var own = rows.stream().filter(row -> row.startsWith(family.name() + "\t")).toList();
    return line(family.title(), family.examples(), own);
  }

  private static String line(String title, String examples, List<String> rows) {
    var held = rows.stream().filter(row -> row.contains("\tpassed")).count();
    return "| %s | %s | %d | %d |\n".formatted(title, examples, rows.size(), held);
  }
}
