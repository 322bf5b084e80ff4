package dev.usagetelemetry.collector.release;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Whether a list puts the day or the month first, as its own dates show: {@code 22.05.2026} decides
 * {@code 04.11.2026}. It says nothing about {@code 04/11/2026}, which may be from another hand.
 */
final class DateOrder {
  private static final Pattern DATE = Dates.alone("(\\d\\d?)([-/.])(\\d\\d?)\\2((?:19|20)\\d\\d)");

  /** The separators of the dates that can only be read in this way. */
  private final Set<String> dayFirst = new HashSet<>();

  private final Set<String> monthFirst = new HashSet<>();

  /** Notes what the dates of a line show. */
  void learn(String line) {
    for (var date : DATE.matcher(line).results().toList()) {
      var mayBeDayFirst = read(date, true).isPresent();
      if (mayBeDayFirst != read(date, false).isPresent()) {
        (mayBeDayFirst ? dayFirst : monthFirst).add(date.group(2));
      }
    }
  }

  /** The line with the year first in each date whose order is known. */
  String settle(String line) {
    return DATE.matcher(line)
        .replaceAll(
            date -> {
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
