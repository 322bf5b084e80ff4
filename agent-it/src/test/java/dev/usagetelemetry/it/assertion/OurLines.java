package dev.usagetelemetry.it.assertion;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the lines that the agent has written into a server's log. */
public final class OurLines {

  private static final String HEADING = "Telemetry\n---------\n";

  private static final String DEPRECATION =
      "Usage telemetry: this server uses a deprecated feature: ";

  /** Follows the disclosure of a server whose stock configuration logs no INFO. */
  private static final String HINT = "Usage telemetry: this is on standard error, since";

  /** What the agent explains to somebody who has asked for a quick first message. */
  private static final Pattern FOR_A_TRIAL =
      Pattern.compile(
          "Usage telemetry: (this message has (no|the) version|the first (attempt to|message waits))");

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

  /** What the lines about deprecated features say after their common beginning. */
  public static List<String> deprecations(String log) {
    return in(log).stream()
        .filter(each -> each.startsWith(DEPRECATION))
        .map(each -> each.substring(DEPRECATION.length()))
        .toList();
  }

  /**
   * Lines that are not the disclosure with its hint, a message, a deprecation or the explanation of
   * a trial: they report a problem.
   */
  public static List<String> complaints(String log) {
    return in(log).stream()
        .filter(each -> !each.startsWith(HEADING) && !each.endsWith("\n}"))
        .filter(each -> !each.startsWith(DEPRECATION) && !each.startsWith(HINT))
        .filter(each -> !FOR_A_TRIAL.matcher(each).lookingAt())
        .toList();
  }
}
