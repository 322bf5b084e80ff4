package dev.usagetelemetry.collector.identity;

import dev.usagetelemetry.collector.store.Relation;

/**
 * Which nodes are short-lived and so may be tests, as SQL: those that were seen on one day only,
 * and never up for a day. A node without an id is never seen again, so its uptime alone decides.
 */
public final class TestRuns {

  /** On how many days before and after a day a node may be seen again. */
  public static final int AROUND = 30;

  /** Whether a message is from the first day of its process. */
  public static final String IS_YOUNG = "coalesce(uptime < 86400, false)";

  /** Whether a row of all days is a test. */
  public static final String IS_TEST =
      "(%1$s AND count(*) OVER (PARTITION BY node ORDER BY day - DATE '1970-01-01' RANGE BETWEEN %2$d PRECEDING AND %2$d FOLLOWING) = 1)"
          .formatted(IS_YOUNG, AROUND);

  private TestRuns() {}

  /** A query for the nodes that look like tests on one day, but were seen on another. */
  public static String seenAgain(Relation messages) {
    return "SELECT node FROM %2$s WHERE node IN (SELECT node FROM %2$s WHERE %1$s) GROUP BY 1 HAVING count(*) > 1"
        .formatted(IS_YOUNG, messages);
  }
}
