package dev.usagetelemetry.collector.figures.versions;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.identity.TestRuns;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Records;
import dev.usagetelemetry.collector.suppression.Grouping;
import dev.usagetelemetry.collector.suppression.Threshold;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds releases after which nodes vanish, with a log-rank test: on each day, it compares the nodes
 * that ran a version with those that ran any other. So neither an outage nor a wave of upgrades
 * counts against one. Each period of ids is read apart.
 */
public final class VanishedNodes {

  private static final int DAYS = 60;

  /**
   * For how many days a node may be silent before it counts as gone. It must also have been known
   * for as long, since new installations run new versions and are the first to be given up.
   */
  private static final int PATIENCE = 7;

  /** In standard deviations. */
  private static final double CHANCE = 4;

  private static final double TIMES = 2;

  private static final String SQL =
      """
      WITH named AS NOT MATERIALIZED (SELECT node, day, version, %4$s AS young, %5$s AS size FROM %6$s WHERE %1$s),
      nodes AS (SELECT node, min(day) AS first, max(day) AS last, arg_min(young, day) AS began
                FROM named GROUP BY node)
      SELECT day, version, count(*), count(*) FILTER (day = last), sum(coalesce(size, 1)) FILTER (day = last)
      FROM named JOIN nodes USING (node)
      WHERE version IS NOT NULL AND day <= DATE %2$s - %3$d AND (day >= first + %3$d OR NOT began)
      GROUP BY 1, 2
      """;

  /**
   * Some nodes of a day.
   *
   * @param gone those that were never seen again
   * @param sizes the sum of the sizes of their installations
   */
  private record Nodes(double all, long gone, double sizes) {
    static final Nodes NONE = new Nodes(0, 0, 0);

    Nodes plus(Nodes other) {
      return new Nodes(all + other.all, gone + other.gone, sizes + other.sizes);
    }
  }

  private record Running(LocalDate day, String version, Nodes nodes) {}

  private VanishedNodes() {}

  /** A sentence about each such release. */
  public static List<String> words(
      StoredDays days, VersionCounts versions, NodeIdentity identity, Threshold threshold)
      throws SQLException {
    var everybody = new HashMap<LocalDate, Nodes>();
    var byVersion = new TreeMap<String, Map<LocalDate, Nodes>>();
    for (var ids : days.span().last(DAYS).byIds()) {
      var messages = days.source().during(ids);
      var sql =
          SQL.formatted(
              identity.isNamed(),
              DuckDb.quoteLiteral(ids.to()),
              PATIENCE,
              TestRuns.IS_YOUNG,
              identity.size(),
              messages);
      for (var row : Records.of(Running.class, messages.derive(sql))) {
        everybody.merge(row.day(), row.nodes(), Nodes::plus);
        byVersion
            .computeIfAbsent(versions.nameOf(row.version()), none -> new HashMap<>())
            .merge(row.day(), row.nodes(), Nodes::plus);
      }
    }
    byVersion.remove(Grouping.OTHER);
    return byVersion.entrySet().stream()
        .flatMap(each -> sentence(each.getKey(), each.getValue(), everybody, threshold).stream())
        .toList();
  }

  private static Optional<String> sentence(
      String version,
      Map<LocalDate, Nodes> days,
      Map<LocalDate, Nodes> everybody,
      Threshold threshold) {
    var own = days.values().stream().reduce(Nodes.NONE, Nodes::plus);
    var all = everybody.values().stream().reduce(Nodes.NONE, Nodes::plus);
    var gone = threshold.rounded(own.gone());
    var othersGone = all.gone() - own.gone();
    var others = all.all() - own.all();
    if (gone == null
        || own.gone() * others <= TIMES * othersGone * own.all()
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
      var share = day.getValue().all() / all.all();
      expected += all.gone() * share;
      variance += all.gone() * share * (1 - share);
    }
    // The nodes of a cluster leave together. One more cluster allows for the skew of small counts.
    var cluster = own.sizes() / own.gone();
    return own.gone() - expected <= CHANCE * Math.sqrt(cluster * (variance + cluster));
  }
}
