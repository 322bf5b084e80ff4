package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Division.Group;
import dev.usagetelemetry.collector.suppression.Overlaps;
import dev.usagetelemetry.collector.suppression.Overlaps.Measure;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Says in words which groups have grown or shrunk most since another day. It compares the same
 * groups on both days, and keeps silent about what chance explains.
 */
final class Changes {

  private static final int MOST = 5;

  /** In standard deviations. There are hundreds of groups, and chance is wrong about some. */
  private static final double CHANCE = 4;

  private static final double SMALLEST = 0.02;
  private static final Comparator<Change> LARGEST = Comparator.comparingDouble(Change::size);

  private final PublicationPolicy policy;
  private final Overlaps before;
  private final Overlaps now;

  /**
   * Compares two days.
   *
   * @param before counts of the same divisions as {@code now}, or of some of them
   */
  Changes(PublicationPolicy policy, Overlaps before, Overlaps now) {
    this.policy = policy;
    this.before = before;
    this.now = now;
  }

  private record Change(String words, double size) {}

  /** The sentences, about the largest change first; one at most for each division. */
  List<String> words(List<Division> divisions) {
    if (Math.min(before.all(Measure.NODES), now.all(Measure.NODES)) < policy.minGroup()) {
      return List.of();
    }
    return divisions.stream()
        .flatMap(
            division ->
                division.groups().stream()
                    .filter(group -> !group.condition().isEmpty())
                    // It says the same as "yes".
                    .filter(group -> !group.cell().label().equals(Division.NO))
                    .flatMap(group -> change(division, group).stream())
                    .max(LARGEST)
                    .stream())
        .sorted(LARGEST.reversed())
        .limit(MOST)
        .map(Change::words)
        .toList();
  }

  private Optional<Change> change(Division division, Group group) {
    // Nodes of a cluster change together, so chance depends on the number of installations.
    var allBefore = before.all(Measure.INSTALLATIONS);
    var allNow = now.all(Measure.INSTALLATIONS);
    var inBefore = before.in(Measure.INSTALLATIONS, division, group);
    var inNow = now.in(Measure.INSTALLATIONS, division, group);
    var share = (inBefore + inNow) / (allBefore + allNow);
    var deviation = Math.sqrt(share * (1 - share) * (1 / allBefore + 1 / allNow));
    var growth = inNow / allNow - inBefore / allBefore;
    var size = Math.abs(growth);
    var from = percent(before, division, group);
    var to = percent(now, division, group);
    // The sentence counts nodes, and a few large clusters can move them the other way.
    if (!(size >= Math.max(SMALLEST, CHANCE * deviation)) || (to - from) * growth <= 0) {
      return Optional.empty();
    }
    var words =
        "%s %s: %d%% of the nodes, %s from %d%%"
            .formatted(division.title(), group.label(), to, growth > 0 ? "up" : "down", from);
    return Optional.of(new Change(words, size));
  }

  private long percent(Overlaps day, Division division, Group group) {
    var nodes = policy.threshold().rounded(Math.round(day.in(Measure.NODES, division, group)));
    return Math.min(100, Math.round(100 * nodes / day.all(Measure.NODES)));
  }
}
