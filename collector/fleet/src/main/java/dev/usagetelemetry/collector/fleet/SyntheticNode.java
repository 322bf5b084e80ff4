package dev.usagetelemetry.collector.fleet;

import java.util.ArrayList;
import java.util.List;

/**
 * A synthetic node. As with the agent, its first report comes an hour after each start, and the
 * next ones every 24 hours.
 *
 * @param number in its installation
 */
record SyntheticNode(Installation of, int number) {

  private static final int HOUR = 60 * 60;
  private static final int DAY = 24 * HOUR;

  /** What the node's seed decides. */
  private static final int HABIT = 1;

  private static final int PHASE = 2;
  private static final int STARTS = 1_000_000;
  private static final int LOST = 2_000_000;

  /** Days from one restart to the next, updates apart. */
  private static final List<Integer> RESTARTS = List.of(1, 7, 30, 30, 90, 90, 90, 400, 400, 400);

  /** One report in so many never arrives. */
  private static final int LOST_ONE_IN = 100;

  /** The same for all nodes with the same number in the same installation. */
  long seed() {
    return Chance.bits(of.seed(), 10_000 + number);
  }

  /** What it reports on a day: nothing, one message, or two if it has started again. */
  List<Report> reports(long day) {
    var reports = new ArrayList<Report>(1);
    if (day < of.first() || day > of.last() || isLost(day)) {
      return reports;
    }
    var startsToday = startsOn(day);
    var ended = startsToday ? second(day) : DAY;
    if (day > of.first()) {
      var start = lastStartBefore(day);
      var reportsAt = (second(start) + HOUR) % DAY;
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
    return Chance.below(LOST_ONE_IN, seed(), LOST + day) == 0;
  }

  private Report report(long day, long start, int at) {
    return new Report(this, day, start, (day - start) * DAY + at - second(start));
  }

  /** When on that day it starts, in seconds. */
  private int second(long day) {
    return Chance.below(DAY, seed(), STARTS + day);
  }

  private boolean startsOn(long day) {
    return day == of.first()
        || Math.floorMod(day - phase(), every()) == 0
        || of.taken(of.release(day, number), number) == day;
  }

  private long lastStartBefore(long day) {
    var before = day - 1;
    var planned = before - Math.floorMod(before - phase(), every());
    var updated = of.taken(of.release(before, number), number);
    return Math.max(of.first(), Math.max(planned, updated));
  }

  private int every() {
    return RESTARTS.get(Chance.below(RESTARTS.size(), of.seed(), 10 + HABIT));
  }

  private int phase() {
    return Chance.below(every(), of.seed(), 10 + PHASE);
  }
}
