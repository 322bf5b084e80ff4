package dev.usagetelemetry.collector.fleet;

import java.util.ArrayList;
import java.util.List;

/**
 * A synthetic node, numbered within its installation. Like the agent, it reports an hour after each
 * start, and then every 24 hours.
 */
record SyntheticNode(Installation of, int number) {

  private static final int HOUR = 60 * 60;
  private static final int DAY = 24 * HOUR;

  /** A key for {@link SeededRandom}, to draw the restart interval. It only has to be distinct. */
  private static final int HABIT = 1;

  private static final int PHASE = 2;
  private static final int STARTS = 1_000_000;
  private static final int LOST = 2_000_000;

  /** The possible intervals, in days, between routine restarts. Each installation draws one. */
  private static final List<Integer> RESTART_INTERVALS =
      List.of(1, 7, 30, 30, 90, 90, 90, 400, 400, 400);

  /** A node's reports are lost on one day in this many, on average. */
  private static final int LOST_ONE_IN = 100;

  long seed() {
    return SeededRandom.bits(of.seed(), 10_000 + number);
  }

  /**
   * Returns the node's reports that arrive on an epoch day. There may be none, or two after a
   * restart.
   */
  List<Report> reports(long day) {
    var reports = new ArrayList<Report>(1);
    if (day < of.first() || day > of.last() || isLost(day)) {
      return reports;
    }
    var startsToday = startsOn(day);
    var ended = startsToday ? startSecond(day) : DAY;
    if (day > of.first()) {
      var start = lastStartBefore(day);
      var reportsAt = (startSecond(start) + HOUR) % DAY;
      if (reportsAt < ended) {
        reports.add(report(day, start, reportsAt));
      }
    }
    if (startsToday && ended + HOUR < DAY) {
      reports.add(report(day, day, ended + HOUR));
    }
    return reports;
  }

  private boolean isLost(long day) {
    return SeededRandom.below(LOST_ONE_IN, seed(), LOST + day) == 0;
  }

  private Report report(long day, long start, int at) {
    return new Report(this, day, start, (day - start) * DAY + at - startSecond(start));
  }

  private int startSecond(long day) {
    return SeededRandom.below(DAY, seed(), STARTS + day);
  }

  private boolean startsOn(long day) {
    return day == of.first()
        || Math.floorMod(day - phase(), restartInterval()) == 0
        || of.taken(of.release(day, number), number) == day;
  }

  private long lastStartBefore(long day) {
    var before = day - 1;
    var planned = before - Math.floorMod(before - phase(), restartInterval());
    var updated = of.taken(of.release(before, number), number);
    return Math.max(of.first(), Math.max(planned, updated));
  }

  private int restartInterval() {
    return RESTART_INTERVALS.get(
        SeededRandom.below(RESTART_INTERVALS.size(), of.seed(), 10 + HABIT));
  }

  private int phase() {
    return SeededRandom.below(restartInterval(), of.seed(), 10 + PHASE);
  }
}
