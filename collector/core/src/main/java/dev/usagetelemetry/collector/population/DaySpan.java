package dev.usagetelemetry.collector.population;

import java.math.BigInteger;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Some days in a row.
 *
 * @param from the first
 * @param to the last
 */
public record DaySpan(LocalDate from, LocalDate to) {

  /** How long ids last. All agents change them together, at midnight UTC. */
  public static final int DAYS_OF_IDS = 90;

  public static DaySpan day(LocalDate day) {
    return new DaySpan(day, day);
  }

  /** So many days, of which this is the last one. */
  public static DaySpan until(LocalDate last, int days) {
    return new DaySpan(last.minusDays(days - 1L), last);
  }

  /** The days on which this day's ids are valid. */
  public static DaySpan ofIds(LocalDate day) {
    var from = day.minusDays(Math.floorMod(day.toEpochDay(), (long) DAYS_OF_IDS));
    return new DaySpan(from, from.plusDays(DAYS_OF_IDS - 1L));
  }

  /** The parts of this span in which ids stay the same, in order. */
  public List<DaySpan> byIds() {
    return split(day -> ofIds(day).to().plusDays(1));
  }

  public List<DaySpan> eachDay() {
    return split(day -> day.plusDays(1));
  }

  /**
   * Its parts, in order.
   *
   * @param next the first day of the part after the one that begins on a day
   */
  public List<DaySpan> split(UnaryOperator<LocalDate> next) {
    var parts = new ArrayList<DaySpan>();
    for (var day = from; !day.isAfter(to); day = next.apply(day)) {
      var last = next.apply(day).minusDays(1);
      parts.add(new DaySpan(day, last.isAfter(to) ? to : last));
    }
    return parts;
  }

  /** The days that are in both. */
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

  /** A bit for each day, counted from a day that is not later than the first. */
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

  /** Its last days, or all if there are fewer. */
  public DaySpan last(int days) {
    return days() < days ? this : until(to, days);
  }

  /** For a sentence: "on 2026-11-27", or "from 2026-11-21 to 2026-11-27". */
  public String words() {
    return days() == 1 ? "on " + to : "from %s to %s".formatted(from, to);
  }
}
