package dev.usagetelemetry.transmit;

import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * Reads the header field {@code Retry-After}: seconds, or a date (RFC 9110, 10.2.3). A date has
 * three forms, two of them obsolete (5.6.7).
 */
final class RetryAfter {

  /**
   * Matches the weekday at the start of a date. It is dropped, so that a wrong weekday does not
   * fail the parsing.
   */
  private static final Pattern WEEKDAY = Pattern.compile("^\\p{Alpha}+,? +");

  private static final long MIN_SPREAD = 30;

  /** A delay above this limit (a hundred years) gets no jitter, which could overflow. */
  private static final long MAX_JITTERED_SECONDS = 100L * 365 * 24 * 3600;

  private RetryAfter() {}

  /**
   * Adds a random delay of up to a quarter of the seconds, or up to 30 seconds if that is more, so
   * that an endpoint that was down does not hear from all servers at once.
   */
  static long addJitter(long seconds, SplittableRandom random) {
    var maxSpread = Math.max(MIN_SPREAD, seconds / 4);
    return seconds > MAX_JITTERED_SECONDS ? seconds : seconds + random.nextLong(maxSpread + 1);
  }

  /**
   * Parses a {@code Retry-After} value into seconds from now, 0 for a past date; empty if it is
   * neither a number nor a date.
   */
  static OptionalLong seconds(String value, Clock clock) {
    try {
      if (!value.isEmpty() && Character.isDigit(value.charAt(0))) {
        return OptionalLong.of(Long.parseLong(value));
      }
      var now = clock.instant();
      var date = WEEKDAY.matcher(value).replaceFirst("");
      var form = form(now.atOffset(ZoneOffset.UTC).toLocalDate());
      var until = LocalDateTime.parse(date, form).toInstant(ZoneOffset.UTC);
      return OptionalLong.of(Math.max(0, Duration.between(now, until).toSeconds()));
    } catch (NumberFormatException | DateTimeException neither) {
      return OptionalLong.empty();
    }
  }

  /**
   * Returns a parser for the three forms of an HTTP date without their weekday: {@code 06 Nov 1994
   * 08:49:37 GMT}, {@code 06-Nov-94 08:49:37 GMT} and {@code Nov 6 08:49:37 1994}. Month names are
   * English in any locale.
   */
  private static DateTimeFormatter form(LocalDate today) {
    return new DateTimeFormatterBuilder()
        .appendPattern("[dd MMM uuuu HH:mm:ss 'GMT'][MMM ppd HH:mm:ss uuuu]")
        .optionalStart()
        .appendPattern("dd-MMM-")
        // A two-digit year that would be more than 50 years ahead means the past century (RFC 9110,
        // 5.6.7).
        .appendValueReduced(ChronoField.YEAR, 2, 2, today.minusYears(49))
        .appendPattern(" HH:mm:ss 'GMT'")
        .toFormatter(Locale.ENGLISH);
  }
}
