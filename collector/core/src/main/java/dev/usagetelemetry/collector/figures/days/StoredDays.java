package dev.usagetelemetry.collector.figures.days;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.identity.MessageView;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.Relation;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The stored messages of a product.
 *
 * @param messages of all days
 * @param span the days that count: those that are over, or today if there is no other
 * @param files one for each day
 */
public record StoredDays(Product product, Relation messages, DaySpan span, List<Path> files) {

  public static StoredDays of(
      Connection connection, Product product, List<Path> files, LocalDate today)
      throws SQLException {
    var messages = MessageView.of(connection, product, files);
    var row =
        messages.aggregate(
            "min(day), coalesce(max(day) FILTER (day < DATE %s), max(day))"
                .formatted(DuckDb.quoteLiteral(today)));
    return new StoredDays(
        product, messages, new DaySpan(date(row.get(0)), date(row.get(1))), files);
  }

  /** All nodes of the last day that counts. */
  public NodesOfDay lastDay() throws SQLException {
    return nodes(span.to());
  }

  /** All nodes of a day; empty if nobody reported. */
  public Optional<NodesOfDay> on(LocalDate day) throws SQLException {
    return files(day).isEmpty() ? Optional.empty() : Optional.of(nodes(day));
  }

  /** With only the columns of that day's file. */
  private NodesOfDay nodes(LocalDate day) throws SQLException {
    return new NodesOfDay(day, MessageView.of(messages.connection(), product, files(day)));
  }

  private List<Path> files(LocalDate day) {
    return files.stream().filter(file -> file.endsWith(day + ".parquet")).toList();
  }

  private static LocalDate date(@Nullable Object day) {
    return LocalDate.parse(String.valueOf(requireNonNull(day)));
  }
}
