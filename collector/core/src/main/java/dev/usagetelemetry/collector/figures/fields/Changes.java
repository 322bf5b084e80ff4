package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.figures.days.NodesOfDay;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Division.Group;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Overlaps;
import dev.usagetelemetry.collector.suppression.Overlaps.Measure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Says in words which groups have grown or shrunk most since another day. It compares the same
 * groups on both days, and keeps silent about what chance explains.
 */
public final class Changes {

  private static final int MOST = 5;

  /** In standard deviations. There are hundreds of groups, and chance is wrong about some. */
  private static final double CHANCE = 4;

  private static final double SMALLEST = 0.02;
  private static final Comparator<Change> LARGEST = Comparator.comparingDouble(Change::size);

  private final Threshold threshold;
  private final Overlaps before;
  private final Overlaps now;

  /**
   * Compares two days.
   *
   * @param before counts of the same divisions as {@code now}, or of some of them
   */
  Changes(Threshold threshold, Overlaps before, Overlaps now) {
    this.threshold = threshold;
    this.before = before;
    this.now = now;
  }

  /** What has changed from the nodes of one day to those of another. */
  public static List<String> between(
      NodesOfDay before,
      NodesOfDay now,
      List<Division> divisions,
      String weight,
      Threshold threshold)
      throws SQLException {
    // A field that is new in the schema has not changed.
    var columns = before.messages().columns();
    var comparable =
        divisions.stream()
            .filter(Division::hasEachNodeOnce)
            .filter(each -> columns.containsAll(each.columns()))
            .toList();
    return new Changes(
            threshold,
            Overlaps.ofSingles(before.messages(), comparable, weight),
            Overlaps.ofSingles(now.messages(), comparable, weight))
        .words(comparable);
  }

  private record Change(String words, double size) {}

  /** The sentences, about the largest change first; one at most for each division. */
  List<String> words(List<Division> divisions) {
    return divisions.stream()
        .flatMap(
            division ->
                division.groups().stream()
                    .filter(group -> !group.condition().isEmpty())
                    // It says the same as "yes".
                    .filter(group -> !group.value().equals(Division.NO))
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
    if (from == null || to == null) {
      return Optional.empty();
    }
    // The sentence counts nodes, and a few large clusters can move them the other way.
    if (!(size >= Math.max(SMALLEST, CHANCE * deviation)) || to.compareTo(from) * growth <= 0) {
      return Optional.empty();
    }
    var words =
        "%s %s: %s%% of the nodes, %s from %s%%"
            .formatted(division.title(), group.label(), to, growth > 0 ? "up" : "down", from);
    return Optional.of(new Change(words, size));
  }

  private @Nullable Figure percent(Overlaps day, Division division, Group group) {
    return threshold.roundedPercent(
        Math.round(day.in(Measure.NODES, division, group)), Math.round(day.all(Measure.NODES)));
  }
}
