package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the results between two markers of {@code docs/performance.md} and of the README. */
final class PerformancePage {

  private static final String BEGIN = "<!-- written by mvn -Pbenchmark verify -->\n";
  private static final String END = "<!-- end -->";

  private PerformancePage() {}

  /**
   * Prints the results.
   *
   * @param write whether they replace those of the last run
   */
  static void show(List<Results> all, boolean write) throws IOException {
    var tables =
        "\n%s, %s with %d processors.\n"
                .formatted(
                    LocalDate.now(ZoneOffset.UTC),
                    processor(),
                    Runtime.getRuntime().availableProcessors())
            + all.stream().map(Table::of).collect(Collectors.joining())
            + "\n";
    System.out.print(tables);
    if (write) {
      replace(Built.documents().resolve("performance.md"), tables);
      // The README has only the oldest JDK; the page has the others, too.
      var oldest = all.get(0).jdk();
      replace(
          Built.documents().resolveSibling("README.md"),
          "\n"
              + Table.summary(all.stream().filter(each -> each.jdk().equals(oldest)).toList())
              + "\n");
    }
  }

  private static String processor() throws IOException {
    return Files.readAllLines(Path.of("/proc/cpuinfo")).stream()
        .filter(line -> line.startsWith("model name"))
        .map(line -> line.split(": ", 2)[1])
        .findFirst()
        .orElse(System.getProperty("os.arch"));
  }

  private static void replace(Path page, String text) throws IOException {
    var old = Files.readString(page);
    var begin = old.indexOf(BEGIN);
    var end = old.indexOf(END, begin);
    if (begin < 0 || end < 0) {
      throw new IOException(page.getFileName() + " has no markers for the results");
    }
    Files.writeString(page, old.substring(0, begin) + BEGIN + text + old.substring(end));
  }
}
