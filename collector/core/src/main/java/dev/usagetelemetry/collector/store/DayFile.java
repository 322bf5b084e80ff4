package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.duckdb.DuckDBConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the DuckDB file of a day. A machine that fails may leave a log that was not written to its
 * end, and DuckDB refuses the whole log then. So this leaves out the damaged part: no sender got a
 * 204 for it. A copy of what was damaged stays beside the file.
 */
public final class DayFile {

  private static final Logger LOG = LoggerFactory.getLogger(DayFile.class);

  /** DuckDB names the place where its log stops making sense. */
  private static final Pattern DAMAGED_ENTRY =
      Pattern.compile("WAL file: entry (?:size exceeded .*)?at byte position (\\d+)");

  private static final Pattern DAMAGED_FILE =
      Pattern.compile(
          "not a valid DuckDB database file|Corrupt database file|replaying WAL.*does not exist");

  /** The file already has what its log begins with: the log is left from an earlier copy. */
  private static final Pattern STALE_LOG = Pattern.compile("replaying WAL.*already exists");

  /** The first is Unix's. Windows says the second if it knows the other process. */
  private static final Pattern IN_USE =
      Pattern.compile(
          "Could not set lock|File is already open in|used by another process|Sharing violation");

  private DayFile() {}

  /** Opens a file, or creates it. */
  static DuckDBConnection open(Path file, Path spill) throws SQLException {
    while (true) {
      try {
        return DuckDb.file(file, spill);
      } catch (SQLException failure) {
        if (!isRepaired(file, failure) && !isSetAside(file, failure)) {
          throw failure;
        }
      }
    }
  }

  /** Opens a file only for reading. */
  static DuckDBConnection read(Path file, Path spill) throws SQLException {
    while (true) {
      try {
        return DuckDb.readOnly(file, spill);
      } catch (SQLException failure) {
        if (!isRepaired(file, failure)) {
          throw failure;
        }
      }
    }
  }

  /** Whether a file could not be opened because another process has it. */
  public static boolean isInUse(SQLException failure) {
    return IN_USE.matcher(String.valueOf(failure.getMessage())).find();
  }

  private static boolean isRepaired(Path file, SQLException failure) {
    if (STALE_LOG.matcher(String.valueOf(failure.getMessage())).find()) {
      return isLogSetAside(file, failure);
    }
    var entry = DAMAGED_ENTRY.matcher(String.valueOf(failure.getMessage()));
    if (!entry.find()) {
      return false;
    }
    try {
      var log = Path.of(file + ".wal");
      var aside = aside(log);
      if (!Files.exists(aside)) {
        Files.copy(log, aside);
        LOG.warn("{} was damaged. The rest of it is read, and a copy is in {}", log, aside);
      }
      var repaired = Path.of(log + ".new");
      Files.write(repaired, WriteAheadLog.without(Long.parseLong(entry.group(1)), log));
      Files.move(repaired, log, StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (IOException unreadable) {
      failure.addSuppressed(unreadable);
      return false;
    }
  }

  private static boolean isLogSetAside(Path file, SQLException failure) {
    try {
      var log = Path.of(file + ".wal");
      var aside = Files.move(log, unused(aside(log)));
      LOG.warn("{} was older than its file, as after a second copy, and is now {}", log, aside);
      return true;
    } catch (IOException stays) {
      failure.addSuppressed(stays);
      return false;
    }
  }

  private static boolean isSetAside(Path file, SQLException failure) {
    if (!DAMAGED_FILE.matcher(String.valueOf(failure.getMessage())).find()) {
      return false;
    }
    try {
      var log = Path.of(file + ".wal");
      if (Files.exists(log)) {
        Files.move(log, unused(aside(log)));
      }
      var aside = unused(aside(file));
      Files.move(file, aside);
      LOG.warn("{} was damaged and is now {}. A new one begins", file, aside);
      return true;
    } catch (IOException stays) {
      failure.addSuppressed(stays);
      return false;
    }
  }

  private static Path aside(Path file) {
    return Path.of(file + DataFolder.DAMAGED);
  }

  /** A day may be damaged more than once. */
  private static Path unused(Path name) {
    var unused = name;
    for (var number = 2; Files.exists(unused); number++) {
      unused = Path.of(name + "." + number);
    }
    return unused;
  }
}
