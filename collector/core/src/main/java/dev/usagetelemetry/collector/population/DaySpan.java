package dev.usagetelemetry.collector.population;

import java.math.BigInteger;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A range of consecutive days that includes both {@code from} and {@code to}. */
public record DaySpan(LocalDate from, LocalDate to) {

  /**
   * The number of days for which a pseudonymous id is valid. All agents change their ids on the
   * same day, at midnight UTC.
   */
  public static final int DAYS_OF_IDS = 90;

  public static DaySpan day(LocalDate day) {
    return new DaySpan(day, day);
  }

  public static DaySpan until(LocalDate last, int days) {
    return new DaySpan(last.minusDays(days - 1L), last);
  }

  /** Returns the 90-day period that contains the day, during which all agents keep their ids. */
  public static DaySpan ofIds(LocalDate day) {
    var from = day.minusDays(Math.floorMod(day.toEpochDay(), (long) DAYS_OF_IDS));
    return new DaySpan(from, from.plusDays(DAYS_OF_IDS - 1L));
  }

  public List<DaySpan> byIds() {
    return split(day -> ofIds(day).to().plusDays(1));
  }

  public List<DaySpan> eachDay() {
    return split(day -> day.plusDays(1));
  }

  /**
   * Splits this span into consecutive parts.
   *
   * @param next maps the first day of a part to the first day of the next part
   */
  public List<DaySpan> split(UnaryOperator<LocalDate> next) {
    var parts = new ArrayList<DaySpan>();
    for (var day = from; !day.isAfter(to); day = next.apply(day)) {
      var last = next.apply(day).minusDays(1);
      parts.add(new DaySpan(day, last.isAfter(to) ? to : last));
    }
    return parts;
  }

  /** Returns the intersection of two spans, or nothing if they do not overlap. */
  public Optional<DaySpan> and(DaySpan other) {
    var later = from.isAfter(other.from) ? from : other.from;
    var earlier = to.isBefore(other.to) ? to : other.to;
    return later.isAfter(earlier) ? Optional.empty() : Optional.of(new DaySpan(later, earlier));
  }

  boolean contains(DaySpan other) {
    return !other.from.isBefore(from) && !other.to.isAfter(to);
  }

  public int days() {
    return (int) ChronoUnit.DAYS.between(from, to) + 1;
  }

  /**
   * Returns a bit mask of this span's days, in which bit 0 is the day {@code first}. That day must
   * not be after the span's start.
   */
  public BigInteger bits(LocalDate first) {
    return BigInteger.ONE
        .shiftLeft(days())
        .subtract(BigInteger.ONE)
        .shiftLeft((int) ChronoUnit.DAYS.between(first, from));
  }

  public boolean contains(LocalDate day) {
    return contains(day(day));
  }

  public List<LocalDate> dates() {
    return from.datesUntil(to.plusDays(1)).toList();
  }

  public DaySpan last(int days) {
    return days() < days ? this : until(to, days);
  }

  public String words() {
    return days() == 1 ? "on " + to : "from %s to %s".formatted(from, to);
  }
}
