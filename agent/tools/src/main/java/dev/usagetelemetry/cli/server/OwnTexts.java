package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.consent.Disclosure;
import dev.usagetelemetry.logging.LogRoute;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the agent's own texts in a server's output, with whatever its log has put around them. */
final class OwnTexts {

  /**
   * Matches an indented line of a message after any prefix. The output may end within that line.
   */
  private static final Pattern INSIDE_MESSAGE = Pattern.compile("[^\"]*  (\"[^\"]*(\":.*)?|},?)");

  /** Finds the agent's logger, even if shortened, or the thread that logs, but no other thread. */
  private static final Pattern WRITER = Pattern.compile("telemetry(?!-)");

  /** How the last two lines of an opted-out disclosure can begin. */
  private static final List<String> LAST_LINES =
      List.of(Disclosure.OPTED_OUT, Disclosure.NOT_SENT, Disclosure.MORE);

  private final List<String> lines;
  private final BitSet own = new BitSet();

  private OwnTexts(List<String> lines) {
    this.lines = lines;
  }

  /** Returns the indexes of the lines that belong to the agent's texts. */
  static BitSet in(List<String> lines) {
    return new OwnTexts(lines).find();
  }

  private BitSet find() {
    // For each gap around the texts, this maps its lines that name the writer, without their
    // numbers, to their indexes.
    var gaps = new ArrayList<Map<String, Integer>>(List.of(new HashMap<>()));
    for (var at = 0; at < lines.size(); at = own.nextClearBit(at + 1)) {
      var line = line(at);
      // The disclosure begins with a line break, so its first line has only the log's prefix.
      if (beginsDisclosure(at + 1, 1)) {
        own.set(at, endOfDisclosure(at + 4));
        gaps.add(new HashMap<>());
      } else if (line.contains("Usage telemetry") || beginsDisclosure(at, 0)) {
        own.set(at, endOfMessage(at + 1));
        gaps.add(new HashMap<>());
      } else if (line.contains(LogRoute.LOGGER)) {
        // This is a header, or the rest of a message whose beginning the log has cut off.
        own.set(at, endOfMessage(at + 1));
      } else if (WRITER.matcher(line).find()) {
        gaps.get(gaps.size() - 1).put(line.replaceAll("[\\d\\s]", ""), at);
      }
    }
    addLinesOfPattern(gaps.subList(0, gaps.size() - 1));
    addLinesOfPattern(gaps.subList(1, gaps.size()));
    return own;
  }

  /**
   * Returns whether the disclosure's heading is in this line, with its underline and first sentence
   * after it.
   *
   * @param step 1 if the log keeps a text's line breaks, and 0 if it prints the text in one line
   */
  private boolean beginsDisclosure(int at, int step) {
    return line(at).contains(Disclosure.HEADING)
        && line(at + step).contains(Disclosure.RULE)
        && line(at + 2 * step).contains(Disclosure.DATA);
  }

  private int endOfDisclosure(int from) {
    var end = from;
    while (end < from + 2 && LAST_LINES.stream().anyMatch(line(end)::contains)) {
      end++;
    }
    return end;
  }

  /** Returns the index after the message that begins in a line; that line's index if none does. */
  private int endOfMessage(int from) {
    var end = line(from).endsWith("{") ? from + 1 : from;
    while (INSIDE_MESSAGE.matcher(line(end)).matches()) {
      end++;
    }
    return end > from && line(end).contains("}") ? end + 1 : end;
  }

  /**
   * Adds the lines that the log's pattern prints before each text, or after each text. A warning
   * that a reading causes is not among them, since it comes with the messages only. It takes two
   * texts to tell these apart.
   */
  private void addLinesOfPattern(List<Map<String, Integer>> gaps) {
    for (var form : gaps.size() < 2 ? Set.<String>of() : gaps.get(0).keySet()) {
      if (gaps.stream().allMatch(gap -> gap.containsKey(form))) {
        gaps.forEach(gap -> own.set(Objects.requireNonNull(gap.get(form))));
      }
    }
  }

  private String line(int index) {
    return index < lines.size() ? lines.get(index) : "";
  }
}
