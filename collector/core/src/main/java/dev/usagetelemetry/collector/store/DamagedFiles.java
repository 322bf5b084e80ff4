package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Rows;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks Parquet files that cannot be read. They are searched for only after a query has failed,
 * and a restored file is used again.
 */
public final class DamagedFiles {
  private static final Logger LOG = LoggerFactory.getLogger(DamagedFiles.class);

  /** Matches DuckDB errors that are caused by the query or the machine, not by a damaged file. */
  private static final Pattern NO_DAMAGE =
      Pattern.compile(
          "(Parser|Binder|Catalog|Permission|Out of Memory|INTERRUPT) Error|Too many open files");

  private final Path spill;

  /** The files that were damaged when last checked. */
  private final Set<Path> known = new HashSet<>();

  DamagedFiles(Path spill) {
    this.spill = spill;
  }

  public static boolean mayExplain(Throwable failure) {
    var cause = failure.getCause();
    return failure instanceof SQLException
        ? !NO_DAMAGE.matcher(String.valueOf(failure.getMessage())).find()
        : cause != null && mayExplain(cause);
  }

  public static boolean isIntact(Connection connection, Path file) throws SQLException {
    try {
      Rows.of(connection, "SELECT max(hash(*COLUMNS(*))) FROM " + DuckDb.messages(List.of(file)));
      return true;
    } catch (SQLException failure) {
      if (mayExplain(failure)) {
        return false;
      }
      throw failure;
    }
  }

  /**
   * Checks the files, and logs and remembers the damaged ones. Returns whether any of them was not
   * known to be damaged before.
   */
  boolean find(Map<String, List<Path>> files) throws SQLException {
    var before = known.size();
    try (var connection = DuckDb.inMemory(spill)) {
      for (var file : files.values().stream().flatMap(List::stream).toList()) {
        if (!isIntact(connection, file) && known.add(file)) {
          LOG.warn(
              "{} cannot be read, so its day is a gap in the figures. Restore it from a backup, or remove it",
              file);
        }
      }
    }
    return known.size() > before;
  }

  /**
   * Returns the files by product id, without those that are missing or known to be still damaged. A
   * product with no file left is omitted.
   */
  Map<String, List<Path>> without(Map<String, List<Path>> files) throws SQLException {
    for (var file : List.copyOf(known)) {
      try (var connection = DuckDb.inMemory(spill)) {
        if (!Files.exists(file) || isIntact(connection, file)) {
          known.remove(file);
        }
      }
    }
    var intact = new TreeMap<String, List<Path>>();
    files.forEach((product, days) ->
        intact.put(
            product,
            days.stream().filter(file -> !known.contains(file) && Files.exists(file)).toList()));
    intact.values().removeIf(List::isEmpty);
    return intact;
  }
}
