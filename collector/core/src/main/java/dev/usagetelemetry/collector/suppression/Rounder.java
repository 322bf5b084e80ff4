package dev.usagetelemetry.collector.suppression;

/** Rounds a part of a total that a reader knows, so that it tells of no small group. */
record Rounder(int minGroup) {

  /** A percentage that may be off by more points becomes a range. */
  private static final int MOST_POINTS_OFF = 5;

  long nearestMultiple(long count) {
    return minGroup <= 1 ? count : Math.round((double) count / minGroup) * minGroup;
  }

  /** About the size of the smallest group of average installations; a multiple of that group. */
  long step(Headcount all) {
    return minGroup <= 1
        ? 1
        : minGroup * Math.max(1, Math.round((double) all.count() / Math.max(1, all.atLeast())));
  }

  /**
   * A number that a small group stays below. A few installations may have any number of nodes, so
   * this is the first of three limits that holds, of which none depends on the group.
   */
  long limit(Headcount small, Headcount all) {
    return small.count() < minGroup
        ? minGroup
        : small.count() < step(all) ? step(all) : all.count();
  }

  /**
   * Nobody and everybody are exact. Any small group stands as half of its {@link #limit}, also if
   * it is the rest. Any other part is the nearest multiple of the smallest group.
   *
   * @param whole both groups together, as they are shown
   */
  Rounded part(Headcount part, Headcount rest, Rounded whole) {
    if (part.count() == 0 || minGroup <= 1) {
      return Rounded.exact(part.count());
    } else if (rest.count() == 0) {
      return whole;
    } else if (part.isSmall(minGroup)) {
      var limit = limit(part, part.plus(rest));
      return new Rounded(limit / 2, 1, limit - 1);
    } else if (rest.isSmall(minGroup)) {
      var limit = limit(rest, part.plus(rest));
      var least = Math.max(minGroup, whole.least() - limit + 1);
      // Below a wide limit, the middle could be far too high.
      var shown = limit == minGroup ? Math.max(minGroup, whole.shown() - limit / 2) : least;
      return new Rounded(shown, least, whole.most() - 1);
    }
    var multiple = nearestMultiple(part.count());
    return new Rounded(
        Math.min(multiple, Math.max(minGroup, whole.shown() - minGroup / 2)),
        Math.max(minGroup, multiple - minGroup / 2),
        Math.min(multiple + (minGroup - 1) / 2, whole.most() - minGroup));
  }

  /**
   * Returns the size of a large group beside a hidden one: the sum of both, less the nodes of half
   * a smallest group. If a few installations have far more nodes than that, the deduction follows
   * those nodes in steps of a factor of four, since the result would otherwise be far too high.
   *
   * @param mostHidden the most nodes that the chart hides on any day, so that the usual deduction
   *     is the same on all days
   */
  Rounded blur(Headcount large, Headcount hidden, long mostHidden) {
    var both = large.plus(hidden);
    var usual = mostHidden < minGroup ? minGroup : step(both);
    var limit = hidden.count() < usual ? usual : 2 * usual;
    while (hidden.count() >= limit) {
      limit *= 4;
    }
    var isUsual = limit <= 2 * usual;
    return new Rounded(
        Math.max(minGroup, both.count() - (isUsual ? usual : limit) / 2),
        Math.max(minGroup, both.count() - limit + 1),
        both.count() - (isUsual ? 1 : limit / 4));
  }

  Proportion hidden(Rounded whole) {
    return new Proportion(null, null, null, new Figure(minGroup), new Figure(whole.shown()));
  }

  /** Only a count that nothing rounds gives a decimal. */
  Proportion proportion(Rounded part, Rounded whole) {
    var count = new Figure(part.shown());
    var all = new Figure(whole.shown());
    return proportion(
        part, whole, minGroup <= 1 ? count.percentOf(all) : count.wholePercentOf(all));
  }

  /** A proportion with this percentage, or with a range if the true one may be far from it. */
  Proportion proportion(Rounded part, Rounded whole, Figure percent) {
    var least = 100.0 * part.least() / whole.most();
    var most = 100.0 * part.most() / whole.least();
    var shown = percent.number().doubleValue();
    var isClose =
        part.equals(whole)
            || (shown < 100 && Math.max(shown - least, most - shown) <= MOST_POINTS_OFF);
    var from = Math.max(1, (long) least);
    var to = Math.min(99, (long) Math.ceil(most));
    return new Proportion(
        new Figure(part.shown()),
        isClose ? percent : new Figure(from),
        isClose || from >= to ? null : new Figure(to),
        null,
        new Figure(whole.shown()));
  }
}
