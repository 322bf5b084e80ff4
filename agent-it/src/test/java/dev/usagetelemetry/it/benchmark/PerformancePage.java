package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.GeneratedPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;

/** Prints the results, and puts those of a complete run into the documents. */
record PerformancePage(Selection selection) {

  private static final String WRITTEN = "written by mvn verify -Dmeasure=benchmark: ";

  void showComparison(List<Results> all) throws IOException {
    show("starts", Table.ofStarts(all, selection.agents()) + machine());
    for (var results : all) {
      if (!results.atRest().isEmpty()) {
        show("idle", Table.ofIdleJvms(results));
      }
    }
    if (selection.isComplete()) {
      var usual = all.stream().filter(each -> each.jdk() == Benchmark.USUAL_JDK).toList();
      var agents = selection.agents().stream().filter(each -> each != ComparedAgent.AGENTLIB);
      new GeneratedPart(Built.documents().resolveSibling("README.md"), WRITTEN + "starts")
          .replace(Table.ofStarts(usual, agents.toList()));
    }
  }

  void showPairs(List<TransformerPairs> all) throws IOException {
    show("pairs", Table.ofPairs(all));
  }

  private void show(String part, String text) throws IOException {
    System.out.print("\n" + text);
    if (selection.isComplete()) {
      new GeneratedPart(Built.documents().resolve("performance.md"), WRITTEN + part).replace(text);
    }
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
