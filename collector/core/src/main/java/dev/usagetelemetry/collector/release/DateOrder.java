package dev.usagetelemetry.collector.release;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Infers from a list's own dates whether it puts the day or the month first: {@code 22.05.2026}
 * shows how to read {@code 04.11.2026}. Each separator is inferred separately, because {@code
 * 04/11/2026} may be from another author.
 */
final class DateOrder {
  private static final Pattern DATE = Dates.alone("(\\d\\d?)([-/.])(\\d\\d?)\\2((?:19|20)\\d\\d)");

  /** The separators that occurred in dates that are valid only with the day first. */
  private final Set<String> dayFirst = new HashSet<>();

  private final Set<String> monthFirst = new HashSet<>();

  void learn(String line) {
    for (var date : DATE.matcher(line).results().toList()) {
      var mayBeDayFirst = read(date, true).isPresent();
      if (mayBeDayFirst != read(date, false).isPresent()) {
        (mayBeDayFirst ? dayFirst : monthFirst).add(date.group(2));
      }
    }
  }

  /**
   * Rewrites dates such as {@code 04.11.2026} in ISO format, if the list has shown whether the day
   * or the month comes first.
   */
  String settle(String line) {
    return DATE.matcher(line)
        .replaceAll(date -> {
          var isDayFirst = dayFirst.contains(date.group(2));
          return isDayFirst == monthFirst.contains(date.group(2))
              ? date.group()
              : read(date, isDayFirst).map(LocalDate::toString).orElse(date.group());
        });
  }

  private static Optional<LocalDate> read(MatchResult date, boolean isDayFirst) {
    return Dates.day(date.group(4), date.group(isDayFirst ? 3 : 1), date.group(isDayFirst ? 1 : 3));
  }
}
