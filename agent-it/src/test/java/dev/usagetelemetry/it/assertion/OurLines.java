package dev.usagetelemetry.it.assertion;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the lines that the agent has written into a server's log. */
public final class OurLines {

  private static final String HEADING = "Telemetry\n---------\n";

  private static final Pattern OURS =
      Pattern.compile(
          // the disclosure; a message with the line before it; a line about what went wrong
          "(?s)Telemetry\\R-{9}\\R.*?For more information, see [^\\r\\n]+"
              + "|(?s)(?:Sending u|U)sage telemetry[^\\n]*:\\R\\{.*?\\n\\}"
              + "|(?-s)Usage telemetry.*");

  private OurLines() {}

  public static List<String> in(String log) {
    return OURS.matcher(log).results().map(MatchResult::group).toList();
  }

  public static long disclosures(String log) {
    return in(log).stream().filter(each -> each.startsWith(HEADING)).count();
  }

  /** Lines that are neither the disclosure nor a message: they report a problem. */
  public static List<String> complaints(String log) {
    return in(log).stream()
        .filter(each -> !each.startsWith(HEADING) && !each.endsWith("\n}"))
        .toList();
  }
}
