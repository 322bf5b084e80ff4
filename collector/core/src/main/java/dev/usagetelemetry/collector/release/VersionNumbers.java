package dev.usagetelemetry.collector.release;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the release lines in the text of a version. */
final class VersionNumbers {

  /** Bounded, since a long repetition would overflow the stack. */
  private static final String NUMBERS = "\\d{1,9}(?:\\.\\d{1,9}){0,7}";

  /** A letter right behind the digits makes them the beginning of a commit's hash. */
  private static final Pattern LEADING =
      Pattern.compile("(?:[a-z]+-)?[vV]?(" + NUMBERS + ")(?![\\p{Alnum}])");

  private static final Pattern LINE = Pattern.compile("[vV]?\\d{1,4}(\\.\\d{1,4})?(\\.[xX])?");

  private VersionNumbers() {}

  /** Whether it is written as a release line: {@code 11}, {@code 8.5}, {@code 8.5.x}. */
  static boolean isLine(String version) {
    return LINE.matcher(version).matches();
  }

  /** The lines that it may belong to, the narrowest first: 9.4.53, 9.4 and 9. */
  static List<String> lines(String version) {
    var leading = LEADING.matcher(version);
    var lines = new ArrayList<String>();
    if (leading.lookingAt()) {
      for (var number : leading.group(1).split("\\.", -1)) {
        lines.add(0, (lines.isEmpty() ? "" : lines.get(0) + ".") + Integer.parseInt(number));
      }
    }
    return lines;
  }
}
