package dev.usagetelemetry.collector.figures.days;

import dev.usagetelemetry.collector.identity.NodeIdentity;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import dev.usagetelemetry.collector.store.DuckDb;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What runs now, as far as the figures may tell: the nodes of the last day, and the news of today.
 * Today alone would lack all whose report is not due yet, and both days together would have each
 * node without an id twice.
 */
public final class RunningNodes {

  private static final List<String> ALIKE =
      List.of("environment.javaVersion", "configuration.insecure", "components");

  /**
   * A node that reported on both days counts with today's message. Of the others, those that may be
   * the same count with the day on which they were more.
   */
  private static final String SQL =
      """
      SELECT * EXCLUDE ("is linked", "its rank") FROM (
        SELECT *, row_number() OVER (PARTITION BY day, "is linked", %1$s ORDER BY uptime DESC, node) AS "its rank"
        FROM (SELECT *, %2$s OR count(*) OVER (PARTITION BY node) > 1 AS "is linked" FROM %3$s
              QUALIFY day = max(day) OVER (PARTITION BY node)))
      QUALIFY "is linked" OR day = min(day) OVER (PARTITION BY "is linked", "its rank", %1$s)
      """;

  private RunningNodes() {}

  /** Just the last day, unless today is shown. */
  public static NodesOfDay of(StoredDays days, Product product, NodeIdentity identity)
      throws SQLException {
    if (days.today().isEmpty()) {
      return days.lastDay();
    }
    var both = days.lately(1);
    var fields = product.fields().stream().map(SchemaField::column).filter(ALIKE::contains);
    var alike =
        Stream.concat(Stream.of("version"), fields)
            .map(DuckDb::quoteIdentifier)
            .collect(Collectors.joining(", "));
    var keepsItsId =
        both.byIds().size() == 1
            ? "(%s AND %s)".formatted(identity.isNamed(), NodeIdentity.HAS_ID)
            : "false";
    var messages = days.source().during(both);
    // A product that is back after a pause is among those that report.
    return new NodesOfDay(
        both.days() > 2 ? both.to() : both.from(),
        messages.derive(SQL.formatted(alike, keepsItsId, messages)));
  }
}
