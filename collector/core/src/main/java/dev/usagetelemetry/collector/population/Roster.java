package dev.usagetelemetry.collector.population;

import dev.usagetelemetry.collector.identity.Links;
import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.store.Relation;
import java.math.BigInteger;
import java.sql.SQLException;
import java.time.LocalDate;

/**
 * The linked nodes and their installations, in a period in which ids stay the same.
 *
 * @param installations a row for each, with a bit for each day of the period in {@code days}, the
 *     days on which a node had been up for a day in {@code old_days}, whether a node is {@code
 *     older} than the ids, its {@code weight}, and whether the days that are over show it to be
 *     {@code short_lived}
 * @param nodes a row for each, with what {@link Messages} adds to its messages
 * @param hasUnlinkedIds whether a message that is not linked may have ids, and so gossip
 */
record Roster(Relation installations, Relation nodes, boolean hasUnlinkedIds) {

  /**
   * The one row without a member stands for all messages that are not linked. A node that names no
   * other id is its share of an installation.
   */
  private static final String NODES =
      """
      SELECT *, %8$s AS installation, if(root IS NULL, share, stands::DOUBLE) AS weight FROM (
        SELECT CASE WHEN %1$s THEN %12$s END AS member, any_value(node) AS node,
          bit_or(day_bit) AS days, bit_or(CASE WHEN NOT %2$s THEN day_bit ELSE 0 END) AS old_days,
          coalesce(max(uptime - 86400 * nth) >= 86400, false) AS older,
          min(day) AS first_day, max(day) AS last_day,
          max(CASE WHEN day <= DATE '%3$s' THEN day END) AS last_closed_day,
          max(%4$s)::DOUBLE AS share, bool_or(%5$s) AS stands, bool_or(%6$s) AS has_id
        FROM (SELECT *, day - DATE '%7$s' AS nth, 1::HUGEINT << nth AS day_bit FROM %9$s)
        GROUP BY 1)
      LEFT JOIN %10$s ON id = %11$s
      """;

  /**
   * Nodes of which none stands for a cluster are no installation, however many they are. Clusters
   * that share a slot are neighbors in a packed day, so a query that groups by slot stays in the
   * processor's cache. Their order is that of pseudonyms, and says nothing about them.
   */
  private static final String INSTALLATIONS =
      """
      SELECT *, nodes > 1 AND weight = 1 AS is_cluster,
        CASE WHEN is_cluster THEN (ntile(%s) OVER (PARTITION BY is_cluster ORDER BY least_node) - 1)::INTEGER END AS slot
      FROM (
        SELECT installation, bit_or(days) AS days, bit_or(old_days) AS old_days, bool_or(older) AS older,
          max(last_closed_day) AS last_closed_day, count(*) AS nodes, min(node) AS least_node,
          if(count(*) > 1, bool_or(stands)::DOUBLE, max(weight)) AS weight
        FROM %s WHERE member IS NOT NULL GROUP BY 1)
      """;

  /**
   * Today is left out, so that a day's number does not change while today's messages arrive. Those
   * who have reported again today are the first to be taken for {@link Returners}.
   */
  private static final String SHORT_LIVED =
      """
      SELECT * EXCLUDE (closed, once), once AND NOT (%3$s) AS short_lived, once AND (%3$s) AS is_returner
      FROM (SELECT *, days & %2$s::HUGEINT AS closed, bit_count(closed) = 1 AND (old_days & closed) = 0 AS once FROM (%1$s))
      """;

  private static final String IS_RETURNER =
      "row_number() OVER (PARTITION BY once, closed ORDER BY weight DESC, days DESC, installation) <= %s";

  /** In the order of a packed day, so that a join finds the next row in the processor's cache. */
  private static final String MEMBERS =
      """
      SELECT member AS _member, installation AS _key, slot AS _slot,
        i.weight AS _own_weight, i.weight / nodes AS _own_share,
        i.old_days = 0 AND bit_count(i.days) = 1 AND NOT is_returner AS _was_brief,
        first_day AS _first_day, last_day AS _last_day,
        (n.old_days & n.days & -n.days) = 0 AS _began,
        CASE WHEN last_day >= coalesce(i.last_closed_day, last_day) THEN last_day END AS _current_day
      FROM %s n JOIN %s i USING (installation) ORDER BY least_node, node
      """;

  /** A text that changes whenever the same messages may give another roster. */
  static final String DEFINITION = NODES + INSTALLATIONS + SHORT_LIVED + IS_RETURNER + MEMBERS;

  /**
   * Reads the messages of one period.
   *
   * @param lastClosed the last day that is over
   */
  static Roster of(
      Relation stored,
      DaySpan period,
      LocalDate lastClosed,
      NodeIdentity identity,
      Returners returners)
      throws SQLException {
    var messages = identity.hasLastingIds() ? stored : stored.where("false");

    var nodes =
        messages
            .derive(
                NODES.formatted(
                    identity.isLinked(),
                    Messages.IS_YOUNG,
                    lastClosed,
                    identity.withoutGossip().share().most(),
                    identity.standsForCluster(),
                    NodeIdentity.HAS_ID,
                    period.from(),
                    Links.key(
                        "coalesce(root, %s), DATE '%s'"
                            .formatted(Links.key("node"), period.from())),
                    messages,
                    Links.of(messages, identity),
                    Links.key("node"),
                    Messages.NODE))
            .materialized();
    var closedDays =
        lastClosed.isBefore(period.from())
            ? BigInteger.ZERO
            : new DaySpan(period.from(), lastClosed).and(period).orElseThrow().bits(period.from());
    var isReturner =
        returners.byDay().isEmpty() ? "false" : IS_RETURNER.formatted(returners.onDay("closed"));
    var installations =
        nodes
            .derive(
                SHORT_LIVED.formatted(
                    INSTALLATIONS.formatted(Messages.SLOTS, nodes), closedDays, isReturner))
            .materialized();
    var roster =
        new Roster(
            installations,
            nodes.derive(MEMBERS.formatted(nodes, installations)).materialized(),
            !identity.hasLastingIds() || !nodes.where("member IS NULL AND has_id").isEmpty());
    nodes.drop();
    return roster;
  }
}
