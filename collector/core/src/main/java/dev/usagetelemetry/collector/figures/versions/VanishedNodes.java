package dev.usagetelemetry.collector.figures.versions;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Records;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Headcount;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds releases after which unusually many nodes stop reporting. A log-rank test compares each
 * day's nodes on a version with all others, so that neither an outage nor a wave of upgrades counts
 * against a release. A node is weighted by its share of an installation, because a cluster's nodes
 * leave together. A node whose id is not known to last may just have been replaced. So it counts
 * against a version only if too few new ids have appeared to explain half of that version's loss.
 */
public final class VanishedNodes {

  private static final int DAYS = 60;

  /**
   * The number of days without a report after which a node counts as gone. A new node must also
   * have reported for that long, because new installations run new versions and are the most likely
   * to be abandoned.
   */
  private static final int DAYS_UNTIL_GONE = 7;

  /**
   * The number of standard deviations by which a version's vanished nodes must exceed the expected
   * number.
   */
  private static final double MIN_DEVIATIONS = 4;

  private static final double MIN_RATIO = 2;

  private static final String SQL =
      """
      SELECT day, version, _id_lasts, count(*), sum(_share),
        count(*) FILTER (day = _last_day), 0, sum(_share) FILTER (day = _last_day)
      FROM %3$s
      WHERE _linked AND version IS NOT NULL AND day <= DATE %1$s - %2$d
        AND (day >= _first_day + %2$d OR NOT _began)
      GROUP BY 1, 2, 3
      """;

  /**
   * A group of nodes that reported on one day.
   *
   * @param shares the number of installations that these nodes add up to
   * @param gone the nodes among them that never reported again
   */
  private record Nodes(double all, double shares, Headcount gone) {

    static final Nodes NONE = new Nodes(0, 0, Headcount.NONE);

    Nodes plus(Nodes other) {
      return new Nodes(all + other.all, shares + other.shares, gone.plus(other.gone));
    }
  }

  private record Running(LocalDate day, String version, boolean idLasts, Nodes nodes) {}

  private VanishedNodes() {}

  public static List<String> words(Messages days, VersionCounts versions, Threshold threshold)
      throws SQLException {
    if (!days.hasLastingIds()) {
      return List.of();
    }
    var rows = new ArrayList<Running>();
    for (var ids : days.span().last(DAYS).byIds()) {
      var messages = days.during(ids);
      var sql = SQL.formatted(DuckDb.quoteLiteral(ids.to()), DAYS_UNTIL_GONE, messages);
      rows.addAll(Records.of(Running.class, messages.derive(sql)));
    }
    // A test run is no successor of a node that has reported for a week.
    var newcomers = days.hasStoredKeys() ? days.newcomers(days.span().last(DAYS), false) : 0;
    var everybody = byDay(rows.stream());
    var byVersion =
        rows.stream()
            .collect(groupingBy(row -> versions.nameOf(row.version()), TreeMap::new, toList()));
    byVersion.remove(Grouping.OTHER);
    var ofDays = threshold.since(days.span().last(DAYS).from());
    var sentences = new ArrayList<String>();
    for (var version : byVersion.entrySet()) {
      var own = version.getValue();
      var gone = own.stream().mapToLong(row -> row.nodes().gone().count()).sum();
      var mayBeReplaced = 2 * newcomers >= gone;
      var judged = byDay(own.stream().filter(row -> row.idLasts() || !mayBeReplaced));
      sentence(version.getKey(), judged, everybody, ofDays).ifPresent(sentences::add);
    }
    return List.copyOf(sentences);
  }

  private static Map<LocalDate, Nodes> byDay(Stream<Running> rows) {
    return rows.collect(toMap(Running::day, Running::nodes, Nodes::plus));
  }

  private static Optional<String> sentence(
      String version,
      Map<LocalDate, Nodes> days,
      Map<LocalDate, Nodes> everybody,
      Threshold threshold) {
    var own = days.values().stream().reduce(Nodes.NONE, Nodes::plus);
    var all = everybody.values().stream().reduce(Nodes.NONE, Nodes::plus);
    var gone = threshold.count(own.gone()) == null ? null : threshold.rounded(own.gone());
    var othersGone = all.gone().minus(own.gone());
    var others = all.shares() - own.shares();
    if (gone == null
        || own.gone().shares() * others <= MIN_RATIO * othersGone.shares() * own.shares()
        || own.gone().count() * others <= MIN_RATIO * othersGone.shares() * own.all()
        || isChance(own, days, everybody)) {
      return Optional.empty();
    }
    var usual = threshold.extrapolated(othersGone, others, own.all());
    return Optional.of(
        "About %s nodes were never seen again after version %s, %s"
            .formatted(
                gone,
                version,
                usual == null ? "far more than usual" : "where " + usual + " would be usual"));
  }

  private static boolean isChance(
      Nodes own, Map<LocalDate, Nodes> days, Map<LocalDate, Nodes> everybody) {
    var expected = 0.0;
    var variance = 0.0;
    for (var day : days.entrySet()) {
      var all = requireNonNull(everybody.get(day.getKey()));
      var share = all.shares() == 0 ? 0 : day.getValue().shares() / all.shares();
      expected += all.gone().shares() * share;
      variance += all.gone().shares() * share * (1 - share);
    }
    // Adding 1 to the variance allows for the skewed distribution of small counts.
    return own.gone().shares() - expected <= MIN_DEVIATIONS * Math.sqrt(variance + 1);
  }
}
