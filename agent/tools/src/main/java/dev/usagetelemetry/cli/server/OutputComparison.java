package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.consent.Disclosure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Compares what two runs of one command have printed. */
final class OutputComparison {

  private OutputComparison() {}

  /**
   * Lines that only one run has. Ignores times, numbers and the agent's own lines.
   *
   * @param ours the agent's messages, as its log shows them
   * @param option the JVM option that attached the agent: servers print their JVM's options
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
   * The disclosure begins on a new line, so the log's prefix is alone on the line before it. A
   * pattern such as {@code %c{1}} shortens the logger's name to its last word.
   */
  private static boolean isBeforeOurDisclosure(List<String> lines, int index) {
    return index + 2 < lines.size()
        && lines.get(index).toLowerCase(Locale.ROOT).contains("telemetry")
        && Disclosure.beginsWith(lines.get(index + 1).strip(), lines.get(index + 2).strip());
  }

  /** Looks anywhere in the line, since Jetty's log joins several lines into one. */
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
   * A message that was being printed when the run ended is not in the ledger and may be cut short.
   * It has the same fields as earlier ones.
   */
  private static boolean isOfAMessage(String bare, String ours) {
    return bare.startsWith("\"") && normalize(ours).contains(normalize(bare.replaceAll(",$", "")));
  }

  /** Times, durations, sizes, ports and ids differ between any two runs. */
  private static String normalize(String line) {
    return line.replaceAll("0x[0-9a-fA-F]+|@[0-9a-f]{4,}", "#")
        .replaceAll("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "#")
        .replaceAll(
            "\\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|Mon|Tue|Wed|Thu|Fri|Sat|Sun)\\b",
            "#")
        .replaceAll("[0-9]{1,3}(?:[,.][0-9]{3})+|[0-9]+", "#");
  }
}
