package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Rows;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * How many installations use each feature at all. One that has counted only for some hours may have
 * missed a rare use. Such installations are taken to use a feature as often as the others do,
 * unless more of them were seen to.
 */
final class FeatureUsers {

  /** In seconds: nearly a day. */
  private static final int LONG_ENOUGH = 20 * 3_600;

  /** The share of messages that must name their installation, for installations to be counted. */
  private static final double NAMED = 0.9;

  private static final String UNITS =
      "sum(CASE WHEN %1$s IS NOT NULL THEN coalesce(\"countedFor\", 0) END) AS covered%2$d, bool_or(%1$s > 0) AS used%2$d";

  private static final String COUNTS =
      """
      count(covered%1$d), count(*) FILTER (used%1$d), count(*) FILTER (covered%1$d >= %2$d),
      count(*) FILTER (used%1$d AND covered%1$d >= %2$d)
      """;

  /**
   * The users of one feature.
   *
   * @param all that report its count
   * @param seen to use it
   * @param estimated to use it
   */
  record Users(long all, long seen, long estimated) {}

  private final List<Users> users = new ArrayList<>();
  private final boolean areInstallations;
  private final DaySpan days;

  /**
   * Counts them.
   *
   * @param week the last days
   */
  FeatureUsers(RecentMessages recent, List<SchemaField> fields, NodeIdentity identity, DaySpan week)
      throws SQLException {
    // Nothing links the days before a change of ids to those after it.
    var linked =
        week.byIds().stream()
            .reduce((one, later) -> later.days() < one.days() ? one : later)
            .orElse(week);
    var named =
        recent
            .during(DaySpan.day(linked.to()))
            .aggregate("avg(%s::INTEGER)".formatted(identity.isNamed()));
    this.areInstallations = Rows.real(named.get(0)) >= NAMED;
    this.days = areInstallations ? linked : DaySpan.day(week.to());
    var units = new ArrayList<String>();
    var counts = new ArrayList<String>();
    for (var at = 0; at < fields.size(); at++) {
      units.add(UNITS.formatted(DuckDb.quoteIdentifier(fields.get(at).column()), at));
      counts.add(COUNTS.formatted(at, LONG_ENOUGH));
    }
    var sql =
        "SELECT %s FROM (SELECT %s FROM %s WHERE %s GROUP BY %s)"
            .formatted(
                String.join(", ", counts),
                String.join(", ", units),
                recent.during(days),
                areInstallations ? identity.isNamed() : "true",
                areInstallations ? identity.installation() : "node");
    var numbers =
        Rows.of(recent.messages().connection(), sql).get(0).stream()
            .mapToLong(Rows::number)
            .toArray();
    for (var at = 0; at < numbers.length; at += 4) {
      users.add(estimate(numbers[at], numbers[at + 1], numbers[at + 2], numbers[at + 3]));
    }
  }

  /**
   * Estimates.
   *
   * @param watched those that have counted long enough
   */
  private static Users estimate(long all, long seen, long watched, long seenOfWatched) {
    var likewise = watched == 0 ? 0 : Math.round((double) all * seenOfWatched / watched);
    return new Users(all, seen, Math.max(seen, likewise));
  }

  /** In the order of the fields. */
  List<Users> users() {
    return users;
  }

  /** What is counted. */
  String among() {
    return areInstallations ? "installations" : "nodes";
  }

  DaySpan days() {
    return days;
  }
}
