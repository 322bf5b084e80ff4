package dev.usagetelemetry.collector.figures.use;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.days.FieldRows;
import dev.usagetelemetry.collector.figures.days.RecentMessages;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.Rows;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * How many installations use each feature at all. One that has counted only for some hours may have
 * missed a rare use. Such installations are taken to use a feature as often as the others do,
 * unless more of them were seen to.
 */
public final class FeatureUsers {

  /** In seconds: nearly a day. */
  public static final int LONG_ENOUGH = 20 * 3_600;

  /** The share of messages that must name their installation, for installations to be counted. */
  private static final double NAMED = 0.9;

  private static final String SQL =
      """
      SELECT place, count(covered), count(*) FILTER (used), count(*) FILTER (covered >= %4$d),
        count(*) FILTER (used AND covered >= %4$d)
      FROM (
        SELECT %1$s AS place, bool_or(%2$s > 0) AS used,
          sum(CASE WHEN %2$s IS NOT NULL THEN seconds END) AS covered
        FROM %3$s GROUP BY place, unit
      ) GROUP BY 1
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
    var messages = recent.during(days).where(areInstallations ? identity.isNamed() : "true");
    var kept =
        "%s AS unit, coalesce(\"countedFor\", 0) AS seconds"
            .formatted(areInstallations ? identity.installation() : "node");
    fields.forEach(field -> users.add(new Users(0, 0, 0)));
    for (var batch : FieldRows.of(messages, kept, fields)) {
      var sql = SQL.formatted(FieldRows.PLACE, FieldRows.VALUE, batch, LONG_ENOUGH);
      for (var row : Rows.of(batch.connection(), sql)) {
        var all = Rows.number(row.get(1));
        var seen = Rows.number(row.get(2));
        var estimated =
            estimate((double) all, (double) seen, Rows.real(row.get(3)), Rows.real(row.get(4)));
        users.set((int) Rows.number(row.get(0)), new Users(all, seen, Math.round(estimated)));
      }
    }
  }

  /**
   * How many of all are users.
   *
   * @param watched those that have counted long enough
   */
  public static double estimate(double all, double seen, double watched, double seenOfWatched) {
    return Math.max(seen, watched == 0 ? 0 : all * seenOfWatched / watched);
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
