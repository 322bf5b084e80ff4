package dev.usagetelemetry.collector.suppression;

import java.util.List;
import java.util.stream.Stream;

/**
 * Shows the groups of a {@link Partition} as ranges if any of its shares is one, since a part could
 * otherwise seem larger than its whole. Only published numbers are used, so the ranges reveal
 * nothing more.
 *
 * @param groups the shares that add up to everybody
 * @param parts shares that lie within the first group
 */
public record Ranges(Threshold threshold, List<Proportion> groups, List<Proportion> parts) {

  /** The whole percentages between which a true share lies. */
  private record Bounds(long from, long to) {}

  /** Returns the share of the group with this index. Nobody and everybody stay exact. */
  public Proportion of(int group) {
    var share = groups.get(group);
    if (share.percent() == null
        || isRange(share)
        || !share.isSomebody()
        || share.total().equals(share.count())
        || Stream.concat(groups.stream(), parts.stream()).noneMatch(Ranges::isRange)) {
      return share;
    }
    var own = bounds(share);
    var all = groups.stream().map(this::bounds).toList();
    var othersAtLeast = all.stream().mapToLong(Bounds::from).sum() - own.from;
    var othersAtMost = all.stream().mapToLong(Bounds::to).sum() - own.to;
    var from = Math.max(own.from, 100 - othersAtMost);
    var to = Math.min(own.to, 100 - othersAtLeast);
    for (var part : parts) {
      if (group == 0 && isRange(part)) {
        from = Math.max(from, bounds(part).from);
        to = Math.max(to, bounds(part).to);
      }
    }
    // The range includes the percentage that figures.json has.
    var percent = share.percent().number().longValue();
    from = Math.max(1, Math.min(from, percent));
    to = Math.min(99, Math.max(to, percent));
    return from >= to
        ? share
        : new Proportion(share.count(), new Figure(from), new Figure(to), null, share.total());
  }

  private static boolean isRange(Proportion share) {
    return share.percentAtMost() != null;
  }

  private Bounds bounds(Proportion share) {
    if (share.count() == null || share.percent() == null || !share.isSomebody()) {
      // An unknown share has no counted members: the doubtful ones are in a group of their own.
      return new Bounds(0, share.fewerThan() == null ? 0 : 100);
    }
    var percent = share.percent().number().longValue();
    if (share.percentAtMost() != null) {
      return new Bounds(percent, share.percentAtMost().number().longValue());
    }
    long step = threshold.minGroup();
    var total = share.total().number().longValue();
    // The clusters of a hidden group can blur another count by more than half a step.
    if (groups.stream().anyMatch(group -> group.fewerThan() != null)) {
      return new Bounds(
          Math.max(100 * step / total, percent - Rounder.MAX_POINTS_OFF),
          percent + Rounder.MAX_POINTS_OFF);
    }
    var count = share.count().number().longValue();
    var most = count + (step - 1) / 2;
    return new Bounds(
        100 * Math.max(step, count - step / 2) / total, (long) Math.ceil(100.0 * most / total));
  }
}
