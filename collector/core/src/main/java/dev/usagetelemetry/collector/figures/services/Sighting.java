package dev.usagetelemetry.collector.figures.services;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Records;
import dev.usagetelemetry.collector.figures.days.Components;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.ServiceColumns;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of one service that run the same versions. Times are in seconds since 1970.
 *
 * @param service the label; null for nodes without one
 * @param from the earliest possible time of these nodes' last report
 * @param until the latest possible time of that report, which differs if only its day is stored
 * @param firstDay the service's first day with this product, within the product's last two weeks
 * @param nodes the number of nodes on the day that had most
 * @param ofProduct the number of all sightings of the product, including those beyond the limit
 */
public record Sighting(
    String product,
    @Nullable String service,
    @Nullable String version,
    @Nullable String java,
    Components components,
    long from,
    long until,
    LocalDate firstDay,
    long nodes,
    long ofProduct) {
  static final long DAY = 86_400;

  /**
   * The largest number of a product's combinations of service and versions to read. Only labels
   * that change with each pod produce more.
   */
  private static final int MAX_SIGHTINGS = 20_000;

  /**
   * Groups each node's latest message by service and versions. Nodes without a label count only on
   * the last finished day and today.
   */
  private static final String SQL =
      """
      SELECT %1$s, service, version, java, parts, versions, max(first), max(last),
        coalesce(min(began), min(day)), max(nodes), count(*) OVER ()
      FROM (
        SELECT day, service, version, java, parts, versions, count(*) AS nodes,
          max(midnight + coalesce(arrived, 0)) AS first,
          max(midnight + coalesce(arrived, 86399)) AS last
        FROM (
          SELECT day, epoch(day)::BIGINT, version, %2$s::VARCHAR, %3$s::BIGINT, %4$s::VARCHAR, %5$s
          FROM %6$s
        ) AS latest(day, midnight, version, service, arrived, java, parts, versions)
        WHERE service IS NOT NULL OR day >= DATE %7$s
        GROUP BY ALL)
      LEFT JOIN (SELECT %2$s::VARCHAR AS service, min(day) AS began FROM %9$s GROUP BY 1) USING (service)
      GROUP BY 2, 3, 4, 5, 6 ORDER BY 8 DESC, 2, 3, 4, 5, 6 LIMIT %8$s
      """;

  /**
   * Returns a product's recent nodes in groups by service and versions, the latest first, and at
   * most {@link #MAX_SIGHTINGS} groups.
   */
  public static List<Sighting> of(Product product, Messages days) throws SQLException {
    var messages = days.latestOfEachNode();
    var present = messages.columns();
    UnaryOperator<String> column =
        name -> present.contains(name) ? DuckDb.quoteIdentifier(name) : "NULL";

    var sql =
        SQL.formatted(
            DuckDb.quoteLiteral(product.id()),
            column.apply(ServiceColumns.SERVICE),
            column.apply(ServiceColumns.ARRIVED),
            column.apply("environment.javaVersion"),
            Components.columns(product, messages, Optional.empty()),
            messages,
            DuckDb.quoteLiteral(days.span().to()),
            MAX_SIGHTINGS,
            days.stored(days.lastDays(2 * Messages.ACTIVE_DAYS)));
    return Records.of(Sighting.class, messages.derive(sql));
  }

  LocalDate day() {
    return LocalDate.ofEpochDay(from / DAY);
  }
}
