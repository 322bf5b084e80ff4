package dev.usagetelemetry.collector.figures.days;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.groupingBy;

import dev.usagetelemetry.collector.estimate.DaySpan;
import dev.usagetelemetry.collector.estimate.Days;
import dev.usagetelemetry.collector.identity.MessageView;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.DataFolder;
import dev.usagetelemetry.collector.store.DuckDb;
import dev.usagetelemetry.collector.store.PackedDays;
import dev.usagetelemetry.collector.store.Relation;
import dev.usagetelemetry.collector.store.Summaries;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** The days of a product in their Parquet files. It opens only those that a query needs. */
public final class ArchivedDays implements Days, AutoCloseable {

  /** Many queries read the last day. Up to this size of its file, they read a copy in memory. */
  private static final long SMALL_BYTES = 500_000;

  private final Connection connection;
  private final Product product;
  private final NavigableMap<LocalDate, Path> files;
  private final Summaries summaries;
  private final String schema;
  private final Map<List<Path>, Relation> views = new HashMap<>();

  /** For at least one file. */
  public ArchivedDays(
      Connection connection,
      DataFolder data,
      Product product,
      NavigableMap<LocalDate, Path> files) {
    this.connection = connection;
    this.product = product;
    this.files = files;
    this.summaries = new Summaries(data, product.id(), files);
    this.schema = product.history().fingerprint();
  }

  /** Files by the days that they are named after. */
  public static NavigableMap<LocalDate, Path> byDay(List<Path> files) {
    var days = new TreeMap<LocalDate, Path>();
    files.forEach(
        file ->
            days.put(
                LocalDate.parse(String.valueOf(file.getFileName()).replace(".parquet", "")), file));
    return days;
  }

  /** These days, of which those before today are over. */
  public StoredDays until(LocalDate today) throws SQLException {
    var last = requireNonNullElse(files.lowerKey(today), files.lastKey());
    return StoredDays.of(
        this,
        new DaySpan(files.firstKey(), last),
        new DaySpan(files.firstKey(), files.lastKey()),
        product.hasNodes());
  }

  /** It has a column for each field of the product, so the same SQL fits any days. */
  @Override
  public Relation during(DaySpan span) throws SQLException {
    var wanted = List.copyOf(in(span).values());
    if (wanted.isEmpty()) {
      return during(DaySpan.day(files.lastKey())).where("false");
    }
    var view = views.get(wanted);
    if (view == null) {
      view = withAllFields(MessageView.of(connection, product, wanted));
      // Queries count days from the first one, and somebody may have renamed an older file.
      view =
          view.where(
              "day BETWEEN DATE '%s' AND DATE '%s'"
                  .formatted(in(span).firstKey(), in(span).lastKey()));
      if (wanted.size() == 1
          && wanted.get(0).toFile().length() < SMALL_BYTES
          && product.fields().size() <= DuckDb.MANY_COLUMNS) {
        view = view.materialized();
      }
      views.put(wanted, view);
    }
    return view;
  }

  private Relation withAllFields(Relation view) throws SQLException {
    var stored = view.columns();
    var missing =
        product.fields().stream()
            .filter(field -> !field.isNode() && !stored.contains(field.column()))
            .map(
                field ->
                    ", NULL::%s AS %s"
                        .formatted(
                            PackedDays.typeOf(field), DuckDb.quoteIdentifier(field.column())))
            .collect(Collectors.joining());
    return missing.isEmpty() ? view : view.derive("SELECT *%s FROM %s".formatted(missing, view));
  }

  @Override
  public <T> List<T> summary(Class<T> type, DaySpan span, String sql) throws SQLException {
    var first = in(span).isEmpty() ? span.from() : in(span).firstKey();
    var key = new Summaries.Key<>(type, digest(type, sql), first, span.to());
    var rows = summaries.find(key).orElse(null);
    if (rows == null) {
      rows = Days.super.summary(type, span, sql);
      summaries.put(key, rows);
    }
    return rows;
  }

  @Override
  public <T extends Days.Daily> List<T> daily(Class<T> type, DaySpan span, String sql)
      throws SQLException {
    var query = digest(type, sql);
    var byDay = new TreeMap<LocalDate, List<T>>();
    // In parts, so that the first page of a long history needs no more memory than the later ones.
    for (var part : span.byIds()) {
      var missing = new TreeSet<LocalDate>();
      for (var day : in(part).keySet()) {
        summaries
            .find(new Summaries.Key<>(type, query, day, day))
            .ifPresentOrElse(rows -> byDay.put(day, rows), () -> missing.add(day));
      }
      if (!missing.isEmpty()) {
        var read =
            Days.super.summary(type, new DaySpan(missing.first(), missing.last()), sql).stream()
                .collect(groupingBy(Days.Daily::day));
        for (var day : missing) {
          var rows = read.getOrDefault(day, List.of());
          byDay.put(day, rows);
          summaries.put(new Summaries.Key<>(type, query, day, day), rows);
        }
      }
    }
    return byDay.values().stream().flatMap(List::stream).toList();
  }

  /** Another schema may read the same files in another way. */
  private UUID digest(Class<?> type, String sql) {
    var parts = String.join(" ", Arrays.toString(type.getRecordComponents()), schema, sql);
    return UUID.nameUUIDFromBytes(parts.getBytes(StandardCharsets.UTF_8));
  }

  private NavigableMap<LocalDate, Path> in(DaySpan span) {
    return files.subMap(span.from(), true, span.to(), true);
  }

  @Override
  public void close() {
    summaries.save();
  }
}
