package dev.usagetelemetry.collector.population;

import static java.util.Objects.requireNonNullElse;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Relation;
import dev.usagetelemetry.collector.identity.MessageView;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.store.PackedDays;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads a product's messages from its Parquet files, one for each day, and opens the files on
 * demand.
 */
public final class PackedMessages implements Days {

  /**
   * Files that are smaller than this in total are copied into memory once, unless they have very
   * many columns.
   */
  private static final long SMALL_BYTES = 2_000_000;

  private final Connection connection;
  private final Product product;
  private final NavigableMap<LocalDate, Path> files;
  private final Map<List<Path>, Relation> views = new HashMap<>();

  /** Creates the reader. The map must contain at least one file. */
  public PackedMessages(
      Connection connection, Product product, NavigableMap<LocalDate, Path> files) {
    this.connection = connection;
    this.product = product;
    this.files = new TreeMap<>(files);
  }

  public static NavigableMap<LocalDate, Path> byDay(List<Path> files) {
    var days = new TreeMap<LocalDate, Path>();
    files.forEach(file ->
        days.put(
            LocalDate.parse(String.valueOf(file.getFileName()).replace(".parquet", "")), file));
    return days;
  }

  /**
   * Returns the files without those dated after today, which only a wrong clock can have stored,
   * and without products that have no other file. A message from the future would stay its node's
   * latest until that day.
   *
   * @param files Parquet files by product id
   */
  public static Map<String, List<Path>> withoutFuture(
      Map<String, List<Path>> files, LocalDate today) {
    var kept = new TreeMap<String, List<Path>>();
    files.forEach(
        (id, days) -> kept.put(id, List.copyOf(byDay(days).headMap(today, true).values())));
    kept.values().removeIf(List::isEmpty);
    return kept;
  }

  /**
   * Returns a view of all the product's messages, in which the days before {@code today} count as
   * finished.
   *
   * @param source this object, or a cache around it
   */
  public Messages until(LocalDate today, Days source) throws SQLException {
    var last = requireNonNullElse(files.lowerKey(today), files.lastKey());
    return new Messages(
        product,
        source,
        new DaySpan(files.firstKey(), last),
        new DaySpan(files.firstKey(), files.lastKey()),
        today);
  }

  /**
   * Returns the messages of a span, with a column for each field of the product even if the files
   * lack it, so that the same SQL works for all days.
   */
  @Override
  public Relation during(DaySpan span) throws SQLException {
    var wanted = in(span);
    if (wanted.isEmpty()) {
      return during(DaySpan.day(files.lastKey())).where("false");
    }
    var period = DaySpan.ofIds(wanted.lastKey());
    var read = period.contains(wanted.firstKey()) && isSmall(in(period)) ? in(period) : wanted;
    // Always filter the rows by day, because a renamed file contains other days than its name says.
    return view(read)
        .where(
            "day BETWEEN DATE '%s' AND DATE '%s'".formatted(wanted.firstKey(), wanted.lastKey()));
  }

  private Relation view(Map<LocalDate, Path> days) throws SQLException {
    var paths = List.copyOf(days.values());
    var view = views.get(paths);
    if (view == null) {
      view = withAllFields(MessageView.of(connection, product, paths));
      view = isSmall(days) ? view.materialized() : view;
      views.put(paths, view);
    }
    return view;
  }

  private boolean isSmall(Map<LocalDate, Path> days) {
    return product.fields().size() <= DuckDb.MANY_COLUMNS
        && days.values().stream().mapToLong(file -> file.toFile().length()).sum() < SMALL_BYTES;
  }

  private Relation withAllFields(Relation view) throws SQLException {
    var stored = view.columns();
    var missing =
        product.fields().stream()
            .filter(field -> !field.isNode() && !stored.contains(field.column()))
            .map(field ->
                ", NULL::%s AS %s"
                    .formatted(PackedDays.typeOf(field), DuckDb.quoteIdentifier(field.column())))
            .collect(Collectors.joining());
    return missing.isEmpty() ? view : view.derive("SELECT *%s FROM %s".formatted(missing, view));
  }

  private NavigableMap<LocalDate, Path> in(DaySpan span) {
    return files.subMap(span.from(), true, span.to(), true);
  }
}
