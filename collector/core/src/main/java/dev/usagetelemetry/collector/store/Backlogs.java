package dev.usagetelemetry.collector.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Rows;
import dev.usagetelemetry.collector.duckdb.SqlTemplate;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/**
 * Counts the messages that the agent's {@code ledger send} delivers late as the servers that wrote
 * them, and each message once (collector/contributing/decisions/0022).
 *
 * <p>The messages of one server in one sending share a random mark, and so become one node. Each
 * keeps the node key that it would have had by itself, until its day is converted to Parquet. That
 * key shows a message that comes again with another mark, or that its server has sent too.
 */
public final class Backlogs {

  /** The JSON key of the node key that a backlog's message would have had by itself. */
  static final String OWN_KEY = "_ownKey";

  /**
   * Moves each message to the node that got it first. A backlog that begins with a repeated message
   * continues that message's node, through at most 100 sendings. Only earlier messages decide, so
   * that a later message never moves one that has been converted.
   */
  private static final SqlTemplate MOVED =
      new SqlTemplate(
          """
          CREATE OR REPLACE TEMP TABLE moved AS WITH RECURSIVE
          keyed AS MATERIALIZED (
            SELECT rowid AS place, node,
              coalesce(TRY_CAST(regexp_extract(body, '${pair}', 1) AS UUID), node) AS own
            FROM messages WHERE ${ofProduct}),
          held AS MATERIALIZED (
            SELECT place, node, own, first(node) OVER (PARTITION BY own ORDER BY place) AS holder
            FROM keyed),
          parents AS MATERIALIZED (SELECT node, arg_min(holder, place) AS parent FROM held GROUP BY 1),
          roots AS (
            SELECT node, node AS root, 0 AS depth FROM parents WHERE node = parent
            UNION ALL SELECT child.node, root, depth + 1
            FROM parents child JOIN roots ON child.parent = roots.node
            WHERE child.node <> child.parent AND depth < 100)
          SELECT place, own, coalesce(root, holder) AS node
          FROM held LEFT JOIN roots ON roots.node = holder
          """);

  private static final String PAIR = "\"" + OWN_KEY + "\":\"([^\"]*)\"";

  private Backlogs() {}

  /**
   * Returns a message as one of the server that has this mark.
   *
   * @param mark the request's {@code Usage-Telemetry-Backlog}; if empty, the message is unchanged
   */
  public static StoredMessage mark(StoredMessage message, String mark) {
    if (mark.isEmpty()) {
      return message;
    }
    return new StoredMessage(
        message.product(),
        UUID.nameUUIDFromBytes(("backlog\n" + mark).getBytes(UTF_8)),
        "{\"%s\":\"%s\",%s".formatted(OWN_KEY, message.node(), message.body().substring(1)));
  }

  /**
   * Returns an SQL FROM item for a product's messages in a range of a day's DuckDB file, with the
   * columns {@code node}, {@code body}, {@code place} (the order of arrival) and {@code salt}. The
   * salt tells apart the messages of a backlog that have the same body, and is otherwise empty. The
   * item is valid until the next call with this connection.
   */
  static String messages(Connection day, String ofProduct, Rows.Range range) throws SQLException {
    var stored =
        "(SELECT node, body, rowid AS place, '' AS salt FROM messages WHERE %s AND %s)"
            .formatted(ofProduct, range.condition());
    var marked = "SELECT 1 FROM %s WHERE contains(body, '%s') LIMIT 1".formatted(stored, OWN_KEY);
    if (Rows.of(day, marked).isEmpty()) {
      return stored;
    }
    DuckDb.execute(day, MOVED.with("pair", PAIR).with("ofProduct", ofProduct).sql());
    return ("(SELECT moved.node, regexp_replace(body, '%1$s,|,?%1$s', '') AS body, place,"
            + " CASE WHEN own = moved.node THEN '' ELSE own::VARCHAR END AS salt"
            + " FROM %2$s JOIN moved USING (place))")
        .formatted(PAIR, stored);
  }
}
