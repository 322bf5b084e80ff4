package dev.usagetelemetry.it.benchmark;

import static java.util.stream.Collectors.joining;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.GeneratedPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Puts the tables of measurements into contributing/performance.md. */
public final class PerformancePage {

  private PerformancePage() {}

  /** Prints the ratios. The page gets only those of a complete run. */
  static void showStarts(List<Pairs> rows, Selection selection) throws IOException {
    var table = starts(rows);
    System.out.print("\n" + table);
    if (selection.isComplete()) {
      write("benchmark", table);
    }
  }

  /**
   * Replaces a table, and says where and when it was measured.
   *
   * @param measure the value of {@code -Dmeasure}
   */
  public static void write(String measure, String table) throws IOException {
    new GeneratedPart(
            Built.contributorsPages().resolve("performance.md"),
            "written by mvn verify -Dmeasure=" + measure)
        .replace(table + machine());
  }

  private static String starts(List<Pairs> rows) {
    var columns = new ArrayList<>(List.of("start of", "JDK", ComparedAgent.TRANSFORMER.title()));
    ComparedAgent.COMPARED.forEach(agent -> columns.add(agent.title()));
    var table = new StringBuilder(row(columns) + "|---".repeat(columns.size()) + "|\n");
    for (var pairs : rows) {
      var millis = String.format(Locale.ROOT, "%,.0f ms", pairs.baselineMillis());
      var cells = new ArrayList<>(List.of(pairs.title(), Integer.toString(pairs.jdk()), millis));
      for (var agent : ComparedAgent.COMPARED) {
        cells.add(pairs.compares(agent) ? pairs.ratio(agent).toString() : "");
      }
      table.append(row(cells));
    }
    return table.toString();
  }

  private static String row(List<String> cells) {
    return cells.stream().collect(joining(" | ", "| ", " |\n"));
  }

  private static String machine() throws IOException {
    var processor =
        Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
            .filter(line -> line.startsWith("model name"))
            .map(line -> line.split(": ", 2)[1])
            .findFirst()
            .orElse(System.getProperty("os.arch"));
    return "\n%s with %d processors, %s.\n"
        .formatted(
            processor, Runtime.getRuntime().availableProcessors(), LocalDate.now(ZoneOffset.UTC));
  }
}
