package dev.usagetelemetry.collector.figures;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.figures.days.StoredDays;
import dev.usagetelemetry.collector.store.Relation;
import java.sql.SQLException;

/** Stored days for tests that have their messages in a table. */
public final class DaysInMemory {

  private DaysInMemory() {}

  public static StoredDays of(Relation messages, DaySpan span) throws SQLException {
    var whole =
        messages.columns().contains("node")
            ? messages
            : messages.derive("SELECT *, uuid() AS node, 90000 AS uptime FROM " + messages);
    return StoredDays.of(
        days ->
            whole.where("day BETWEEN DATE '%s' AND DATE '%s'".formatted(days.from(), days.to())),
        span,
        span,
        true);
  }
}
