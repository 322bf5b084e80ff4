package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.consent.Disclosure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Compares the output of a server with and without the agent, for the command {@code verify}. */
final class OutputComparison {

  private OutputComparison() {}

  /**
   * Returns the lines that only the run with the agent has printed, ignoring the agent's own lines
   * and differences in times and numbers.
   *
   * @param ours the agent's messages, as its log shows them
   * @param option the JVM option that attached the agent, which many servers print
   */
  static List<String> onlyIn(String with, String without, String ours, String option) {
    Set<String> known = new HashSet<>();
    without.lines().map(OutputComparison::normalize).forEach(known::add);
    var only = new ArrayList<String>();
    var lines = with.lines().toList();
    for (var i = 0; i < lines.size(); i++) {
      var line = lines.get(i);
      if (!line.isBlank()
          && !known.contains(normalize(line))
          && !line.contains(option)
          && !isOurs(line, ours)
          && !isBeforeOurDisclosure(lines, i)) {
        only.add(line);
      }
    }
    return only;
  }

  /**
   * Returns whether this line is the log's prefix (time, level and logger) for the agent's
   * disclosure, which begins on the next line. It looks only for "telemetry", because a pattern
   * such as {@code %c{1}} shortens the logger's name.
   */
  private static boolean isBeforeOurDisclosure(List<String> lines, int index) {
    return index + 2 < lines.size()
        && lines.get(index).toLowerCase(Locale.ROOT).contains("telemetry")
        && Disclosure.beginsWith(lines.get(index + 1).strip(), lines.get(index + 2).strip());
  }

  /**
   * Returns whether the agent or its JVM option seems to have caused a line of the server's output.
   * It searches the whole line, because Jetty's log joins several lines into one.
   */
  private static boolean isOurs(String line, String ours) {
    var bare = line.strip();
    return bare.contains("JAVA_TOOL_OPTIONS")
        || bare.contains("sage telemetry")
        || bare.contains("sage.telemetry")
        || bare.contains("usage-telemetry")
        || Disclosure.hasLine(bare)
        || ours.contains(bare)
        || isOfAMessage(bare, ours);
  }

  /**
   * Returns whether a line looks like a field of the agent's messages in {@code ours}. A run's last
   * message may be half printed and missing from the ledger, but has the same fields as earlier
   * ones.
   */
  private static boolean isOfAMessage(String bare, String ours) {
    return bare.startsWith("\"") && normalize(ours).contains(normalize(bare.replaceAll(",$", "")));
  }

  /**
   * Replaces times, numbers and ids in a line with a placeholder, because they differ between any
   * two runs.
   */
  private static String normalize(String line) {
    return line.replaceAll("0x[0-9a-fA-F]+|@[0-9a-f]{4,}", "#")
        .replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "#")
        .replaceAll(
            "\\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|Mon|Tue|Wed|Thu|Fri|Sat|Sun)\\b",
            "#")
        .replaceAll("[0-9]{1,3}(?:[,.][0-9]{3})+|[0-9]+", "#");
  }
}
