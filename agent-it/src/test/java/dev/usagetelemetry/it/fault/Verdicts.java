package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.artifact.Built;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The verdict on each fault of a course, for its test and for a file in target/faults. */
public final class Verdicts {

  private final String family;

  /** A fault has failed until its course says that it has passed. */
  private final Map<String, Throwable> failures = new HashMap<>();

  private long begin = System.nanoTime();

  Verdicts(String family, List<String> faults) {
    this.family = family;
    faults.forEach(fault -> failures.put(fault, new AssertionError("no verdict")));
  }

  /** Starts the time of the next fault. */
  void begin() {
    begin = System.nanoTime();
  }

  /**
   * Records that the host did not feel a fault.
   *
   * @param seen what the host did and the agent said, in a few words
   */
  void passed(String fault, String seen) throws IOException {
    record(fault, "passed", seen);
    failures.remove(fault);
    begin();
  }

  void failed(String fault, Throwable how) throws IOException {
    record(fault, "FAILED", String.valueOf(how.getMessage()));
    failures.put(fault, how);
    begin();
  }

  /** Throws the failure of a fault, if it has one. */
  void assertPassed(String fault) throws Throwable {
    if (failures.containsKey(fault)) {
      throw failures.get(fault);
    }
  }

  /** Deletes a family's results from earlier runs, since a fault may have a new name. */
  static void clear(String family) throws IOException {
    try (var rows = Files.list(folder(family))) {
      for (var row : rows.toList()) {
        Files.delete(row);
      }
    }
  }

  private static Path folder(String family) throws IOException {
    return Files.createDirectories(Built.target().resolve("faults").resolve(family));
  }

  private void record(String fault, String verdict, String seen) throws IOException {
    var seconds = (System.nanoTime() - begin) / 1e9;
    var row =
        String.format(
            Locale.ROOT,
            "%s\t%s\t%s\t%.1f s\t%s%n",
            family,
            fault.replace('\t', ' '),
            verdict,
            seconds,
            seen.replaceAll("\\s+", " "));
    Files.writeString(folder(family).resolve(Integer.toHexString(fault.hashCode()) + ".tsv"), row);
  }
}
