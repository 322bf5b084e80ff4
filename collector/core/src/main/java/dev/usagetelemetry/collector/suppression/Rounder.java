package dev.usagetelemetry.collector.suppression;

import java.util.Optional;

/**
 * Rounds counts whose total a reader knows, so that no small group can be found by subtraction.
 *
 * @param hidesNodes whether a {@link Breakdown} may only name its groups, and not count their nodes
 * @param hasUnlinkedNodes whether a node counts as a part of an installation, or as none. A group
 *     that seems small may then have a node in each of many clusters
 */
record Rounder(int minGroup, boolean hidesNodes, boolean hasUnlinkedNodes) {

  /**
   * If rounding may have moved a percentage by more than this many points, a range is published
   * instead.
   */
  static final int MAX_POINTS_OFF = 5;

  /** A line allows for hidden installations with up to this many nodes on average. */
  private static final long MAX_CLUSTER_SIZE = 5;

  long nearestMultiple(long count) {
    return minGroup <= 1 ? count : Math.round((double) count / minGroup) * minGroup;
  }

  /**
   * Returns the multiple to which node counts are rounded: {@code minGroup} times the rounded
   * average of nodes per installation, or 1 if {@code minGroup} is 1.
   */
  long step(Headcount all) {
    return minGroup <= 1
        ? 1
        : minGroup * Math.max(1, Math.round((double) all.count() / Math.max(1, all.atLeast())));
  }

  /**
   * Returns a publishable upper limit for a hidden group's nodes: {@code minGroup} or the rounding
   * {@link #step} if the group is below it, or else the total. These fixed values do not reveal the
   * group's size.
   */
  long limit(Headcount small, Headcount all) {
    return small.count() < minGroup
        ? minGroup
        : small.count() < step(all) ? step(all) : all.count();
  }

  /**
   * Rounds one part of a whole, normally to a multiple of {@code minGroup}. If the part or the rest
   * has too few installations, that group's {@link #limit} is used in place of its size, which must
   * stay hidden.
   *
   * @param whole the published count of the part and the rest together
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
      // The midpoint of the possible range is published only if the hidden group has fewer than
      // minGroup nodes. Otherwise it could be far too high, so the lower bound is used.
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
   * Returns an approximate node count for a large group's bar, so that a hidden group cannot be
   * computed from the total. It is the sum of both groups, minus about half the nodes of a smallest
   * publishable group. For a far larger hidden group, the deduction grows by factors of four, or
   * the result would be far too high.
   */
  Rounded blurBar(Headcount large, Headcount hidden) {
    var both = large.plus(hidden);
    var usual = hidden.count() < minGroup ? minGroup : step(both);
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

  /**
   * Returns an approximate node count for a large group's point in a line. It is the sum of both
   * groups, less the middle of the band of {@code minGroup} sizes that contains the hidden group. A
   * wider band would make a steady line jump further when the hidden group leaves its band. The
   * last band ends where the bounds of {@link #blurBar} change too, and beyond it the result is
   * empty.
   */
  Optional<Rounded> blurPoint(Headcount large, Headcount hidden) {
    var both = large.plus(hidden);
    var step = Math.min(step(both), MAX_CLUSTER_SIZE * minGroup);
    var end = step <= 2L * minGroup ? 2 * step : step;
    if (hidden.count() >= end) {
      return Optional.empty();
    }
    var leastHidden = hidden.count() / minGroup * minGroup;
    var most = both.count() - leastHidden;
    var shown = Math.max(minGroup, most - minGroup / 2);
    return Optional.of(new Rounded(shown, Math.max(minGroup, most - minGroup + 1), most));
  }

  /**
   * Returns the share of a small group. Its limit is the same for all groups of a product, since it
   * would otherwise mark the group that has the only cluster.
   */
  Proportion hidden(Rounded whole) {
    var limit = hasUnlinkedNodes ? whole.shown() + 1 : minGroup;
    return new Proportion(null, null, null, new Figure(limit), new Figure(whole.shown()));
  }

  /**
   * Returns a bar's share. In place of a range, it has the percentage nearest to the given one that
   * is within 5 points of both ends, if there is such a percentage.
   */
  Proportion bar(Rounded part, Rounded whole, Figure percent) {
    var share = proportion(part, whole, percent);
    var from = (long) Math.ceil(100.0 * part.most() / whole.least()) - MAX_POINTS_OFF;
    var to = 100 * part.least() / whole.most() + MAX_POINTS_OFF;
    return share.percentAtMost() == null || from > to
        ? share
        : proportion(
            part,
            whole,
            new Figure(Math.clamp(Math.round(percent.number().doubleValue()), from, to)));
  }

  /**
   * Returns a part's share of a whole. The percentage has a decimal only with {@code --min-group
   * 1}.
   */
  Proportion proportion(Rounded part, Rounded whole) {
    var count = new Figure(part.shown());
    var all = new Figure(whole.shown());
    return proportion(
        part, whole, minGroup <= 1 ? count.percentOf(all) : count.wholePercentOf(all));
  }

  /**
   * Returns a part's share of a whole with the given percentage. If rounding may have put that
   * percentage more than 5 points off, or shows a mere part as 100%, the bounds of the true
   * percentage replace it.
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
        new Figure(whole.shown()),
        new Proportion(
            new Figure(Math.min(part.least(), part.shown())),
            Figure.roundedDown(part.equals(whole) ? 100 : least),
            null,
            null,
            new Figure(whole.shown())));
  }
}
