package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.consent.Disclosure;
import dev.usagetelemetry.logging.LogRoute;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the agent's own texts in a server's output, with whatever its log has put around them. */
final class OwnTexts {

  /**
   * Matches an indented line of a message after any prefix. The output may end within that line.
   */
  private static final Pattern INSIDE_MESSAGE = Pattern.compile("[^\"]*  (\"[^\"]*(\":.*)?|},?)");

  /** Finds the agent's logger, even if shortened, or the thread that logs, but no other thread. */
  private static final Pattern WRITER = Pattern.compile("telemetry(?!-)");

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
    var before = new ArrayList<Integer>();
    var after = new ArrayList<Integer>();
    var start = 0;
    while (start < lines.size()) {
      var end = endOfText(start);
      if (end > start) {
        own.set(start, end);
        before.add(start - 1);
        after.add(end);
      }
      start = Math.max(end, start + 1);
    }
    addIfFrame(before);
    addIfFrame(after);
    return own;
  }

  /** Returns the index after the text that begins in a line; that line's index if none does. */
  private int endOfText(int start) {
    var first = line(start);
    // The disclosure begins with a line break, so its first line has only the log's prefix.
    if (Disclosure.beginsIn(line(start + 1), line(start + 2), line(start + 3))) {
      return endOfDisclosure(start + 4);
    }
    var isOwn =
        first.contains("Usage telemetry")
            || first.contains(LogRoute.LOGGER)
            || Disclosure.beginsIn(first, first, first);
    return isOwn ? endOfMessage(start + 1) : start;
  }

  private int endOfDisclosure(int from) {
    var end = from;
    while (end < from + 2 && Disclosure.endsIn(line(end))) {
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
   * Adds the lines next to the texts if the log's pattern has printed them. They are then all
   * alike, whereas a warning that a reading causes stands next to the messages only.
   */
  private void addIfFrame(List<Integer> neighbors) {
    var forms =
        neighbors.stream().map(at -> line(at).replaceAll("[\\d\\s]", "")).distinct().toList();
    if (forms.size() == 1 && WRITER.matcher(forms.get(0)).find()) {
      neighbors.forEach(own::set);
    }
  }

  private String line(int index) {
    return index >= 0 && index < lines.size() ? lines.get(index) : "";
  }
}
