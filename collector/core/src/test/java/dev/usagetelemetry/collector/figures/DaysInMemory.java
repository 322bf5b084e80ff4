package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.population.DaySpan;
import dev.usagetelemetry.collector.population.Messages;
import dev.usagetelemetry.collector.schema.Product;
import java.sql.SQLException;

/** The view of messages for tests that have them in a table. */
public final class DaysInMemory {

  private static final String JAVA = "environment.javaVersion";

  private DaysInMemory() {}

  /**
   * Without the column {@code node}, each row is a server without an id that has been up for days.
   */
  public static Messages of(Product product, Relation messages, DaySpan span) throws SQLException {
    var own =
        messages.columns().contains("node")
            ? ""
            : ", ('00000000-0000-3' || right(uuid()::VARCHAR, 21))::UUID AS node, 900000 AS uptime";
    var java = messages.columns().contains(JAVA) ? "" : ", 17 AS \"%s\"".formatted(JAVA);
    var whole =
        messages
            .derive(
                "SELECT *, NULL::VARCHAR AS _service, NULL::VARCHAR[] AS _unknown%s%s FROM %s"
                    .formatted(own, java, messages))
            .materialized();
    return new Messages(
        product,
        days ->
            whole.where("day BETWEEN DATE '%s' AND DATE '%s'".formatted(days.from(), days.to())),
        span,
        span,
        span.to().plusDays(1));
  }
}
