package dev.usagetelemetry.collector.figures.fields;

import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.suppression.Division;
import dev.usagetelemetry.collector.suppression.Division.Group;
import dev.usagetelemetry.collector.suppression.Figure;
import dev.usagetelemetry.collector.suppression.Overlaps;
import dev.usagetelemetry.collector.suppression.Overlaps.Measure;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Says in words which groups have grown or shrunk most since another day. It compares the same
 * groups on both days, and keeps silent about what chance explains.
 */
public final class Changes {

  private static final int MOST = 5;

  /** The first of these with messages is compared. Fleets differ by the day of the week. */
  private static final List<Integer> DAYS_AGO = List.of(28, 35, 30);

  /** In standard deviations. There are hundreds of groups, and chance is wrong about some. */
  private static final double CHANCE = 4;

  private static final double SMALLEST = 0.02;
  private static final Comparator<Change> LARGEST = Comparator.comparingDouble(Change::size);

  private final Threshold threshold;
  private final Overlaps before;
  private final Overlaps now;
  private final Overlaps everybodyBefore;

  /**
   * Compares two days.
   *
   * @param before counts of the same divisions as {@code now}, or of some of them
   * @param everybodyBefore the same with the short-lived nodes
   */
  Changes(Threshold threshold, Overlaps before, Overlaps now, Overlaps everybodyBefore) {
    this.everybodyBefore = everybodyBefore;
    this.threshold = threshold;
    this.before = before;
    this.now = now;
  }

  /**
   * What has changed in about a month.
   *
   * @param charts of the last day, whose shares the sentences repeat
   * @param isCharted whom they count, as SQL, but for the short-lived nodes of some versions
   */
  public static List<String> lately(
      StoredDays days, DayCharts charts, String isCharted, String weight, Threshold threshold)
      throws SQLException {
    for (int ago : DAYS_AGO) {
      var before = days.on(days.span().to().minusDays(ago)).messages();
      if (!before.isEmpty()) {
        var divisions = charts.settings();
        var earlier = before.where(isCharted);
        var later = days.lastDay().messages().where(isCharted);
        var from = reported(earlier, divisions);
        var to = reported(later, divisions);
        return new Changes(
                threshold,
                Overlaps.ofSingles(earlier, divisions, weight),
                Overlaps.ofSingles(later, divisions, weight),
                Overlaps.ofSingles(before, divisions, weight))
            .words(
                divisions,
                each -> Math.abs(to[divisions.indexOf(each)] - from[divisions.indexOf(each)]));
      }
    }
    return List.of();
  }

  private record Reported(long all, List<Long> nodes) {}

  /** The share of the nodes that have a value, for each division. */
  private static double[] reported(Relation nodes, List<Division> divisions) throws SQLException {
    var counts =
        divisions.stream()
            .map(
                each ->
                    "count(%s)".formatted(DuckDb.quoteIdentifier(Collections.min(each.columns()))))
            .toList();
    var row = Records.one(Reported.class, nodes, "count(*), " + counts);
    return row.nodes().stream().mapToDouble(some -> (double) some / row.all()).toArray();
  }

  private record Change(String words, double size) {}

  /**
   * The sentences, about the largest change first; one at most for each division.
   *
   * @param explained by how much the share of nodes without a value has moved. A field that is new,
   *     renamed or dropped is no change in use
   */
  List<String> words(List<Division> divisions, ToDoubleFunction<Division> explained) {
    return divisions.stream()
        .flatMap(
            division ->
                division.groups().stream()
                    .filter(group -> !group.condition().isEmpty())
                    // "No" says the same as "yes".
                    .filter(
                        group ->
                            !Set.of(Division.NO, Division.ABSENT, Division.UNKNOWN)
                                .contains(group.value()))
                    .flatMap(
                        group ->
                            change(division, group, explained.applyAsDouble(division)).stream())
                    .max(LARGEST)
                    .stream())
        .sorted(LARGEST.reversed())
        .limit(MOST)
        .map(Change::words)
        .toList();
  }

  private Optional<Change> change(Division division, Group group, double explained) {
    // Nodes of a cluster change together, so chance depends on the number of installations.
    var allBefore = before.all(Measure.INSTALLATIONS);
    var allNow = now.all(Measure.INSTALLATIONS);
    var inBefore = before.in(Measure.INSTALLATIONS, division, group);
    var inNow = now.in(Measure.INSTALLATIONS, division, group);
    var share = (inBefore + inNow) / (allBefore + allNow);
    var deviation = Math.sqrt(share * (1 - share) * (1 / allBefore + 1 / allNow));
    var growth = inNow / allNow - inBefore / allBefore;
    var size = Math.abs(growth) - explained;
    var nodes = before.in(Measure.NODES, division, group);
    var from =
        percent(
            nodes == 0 || nodes == before.all(Measure.NODES) ? everybodyBefore : before,
            division,
            group);
    var to =
        group
            .nodes()
            .wholePercentOf(threshold.total(division.groups().stream().map(Group::nodes).toList()));
    if (from == null) {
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
