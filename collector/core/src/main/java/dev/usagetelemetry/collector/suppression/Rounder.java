package dev.usagetelemetry.collector.suppression;

/** Rounds counts whose total a reader knows, so that no small group can be found by subtraction. */
record Rounder(int minGroup) {

  /**
   * If rounding may have moved a percentage by more than this many points, a range is published
   * instead.
   */
  private static final int MAX_POINTS_OFF = 5;

  long nearestMultiple(long count) {
    return minGroup <= 1 ? count : Math.round((double) count / minGroup) * minGroup;
  }

  /**
   * Returns the step to which counts of nodes are rounded: {@code minGroup} times the rounded
   * average of nodes per installation, or 1 if nothing is hidden.
   */
  long step(Headcount all) {
    return minGroup <= 1
        ? 1
        : minGroup * Math.max(1, Math.round((double) all.count() / Math.max(1, all.atLeast())));
  }

  /**
   * Returns a published upper limit for a hidden group's nodes. A few installations may have any
   * number of nodes, so it is the lowest of three fixed limits that fits: {@code minGroup}, the
   * rounding step, or the total. None of these depends on the group's size.
   */
  long limit(Headcount small, Headcount all) {
    return small.count() < minGroup
        ? minGroup
        : small.count() < step(all) ? step(all) : all.count();
  }

  /**
   * Rounds one part of a whole. An empty part stays 0, and a part without a rest equals the whole.
   * If the part or its rest is a small group, the result depends only on that group's {@link
   * #limit}, not on its size. Any other part is rounded to a multiple of {@code minGroup}, but kept
   * below the whole.
   *
   * @param whole the published count of both groups together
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
      // If the hidden rest may have many nodes, the middle of the possible range could be far too
      // high, so the lower bound is published.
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
   * Returns the approximate size of a large group next to a hidden group: the sum of both, minus
   * the nodes of half a smallest publishable group. If the few hidden installations have far more
   * nodes than that, the deduction grows in steps of a factor of four, because the result would
   * otherwise be far too high.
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

  /**
   * Returns a part's share of a whole. The percentage has a decimal only with {@code --min-group
   * 1}, when no count is rounded.
   */
  Proportion proportion(Rounded part, Rounded whole) {
    var count = new Figure(part.shown());
    var all = new Figure(whole.shown());
    return proportion(
        part, whole, minGroup <= 1 ? count.percentOf(all) : count.wholePercentOf(all));
  }

  /**
   * Returns a share with the given percentage, or with a range if the true percentage may be more
   * than 5 points away.
   */
  Proportion proportion(Rounded part, Rounded whole, Figure percent) {
    var least = 100.0 * part.least() / whole.most();
    var most = 100.0 * part.most() / whole.least();
    var shown = percent.number().doubleValue();
    var isClose =
        part.equals(whole)
            || (shown < 100 && Math.max(shown - least, most - shown) <= MAX_POINTS_OFF);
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
