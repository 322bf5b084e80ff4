package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.folder.DurableFile;
import dev.usagetelemetry.collector.folder.Ownership;
import dev.usagetelemetry.collector.folder.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.duckdb.DuckDBConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Opens the DuckDB file of a day, and recovers it from damage.
 *
 * <p>A machine crash can leave a half-written entry in the write-ahead log, and DuckDB then refuses
 * the whole log. Cutting that entry out is safe, because its messages were never acknowledged to
 * their senders. A copy of the damaged log stays beside the file.
 */
public final class DayFile {

  private static final Logger LOG = LoggerFactory.getLogger(DayFile.class);

  /** Matches DuckDB's error for a damaged write-ahead log entry, and captures its byte position. */
  private static final Pattern DAMAGED_ENTRY =
      Pattern.compile("WAL file: entry (?:size exceeded .*)?at byte position (\\d+)");

  private static final Pattern DAMAGED_FILE =
      Pattern.compile(
          "not a valid DuckDB database file|Corrupt database file|replaying WAL.*does not exist");

  /**
   * Matches DuckDB's error for a write-ahead log whose content is already in the database file, as
   * when it is left from an earlier copy of the folder.
   */
  private static final Pattern STALE_LOG = Pattern.compile("replaying WAL.*already exists");

  /**
   * Matches the errors for a file that another process has open. The first phrase is from Unix, and
   * the others are from Windows, which uses the second if it knows the other process.
   */
  private static final Pattern IN_USE =
      Pattern.compile(
          "Could not set lock|File is already open in|used by another process|Sharing violation");

  private DayFile() {}

  /**
   * Opens or creates a DuckDB file for writing. A file that is beyond repair is renamed and
   * replaced by a new one.
   */
  static DuckDBConnection open(Path file, Path spill) throws SQLException {
    while (true) {
      try {
        return write(file, spill);
      } catch (SQLException failure) {
        if (!trySetAside(file, failure)) {
          throw failure;
        }
      }
    }
  }

  /** Opens a DuckDB file for writing, and repairs its write-ahead log if necessary. */
  public static DuckDBConnection write(Path file, Path spill) throws SQLException {
    return repairing(file, Level.WARN, () -> DuckDb.file(file, spill));
  }

  /**
   * Opens a DuckDB file read-only, after repairing its write-ahead log in place if necessary. Only
   * the process that writes the data folder may call this.
   */
  static DuckDBConnection repairAndRead(Path file, Path spill) throws SQLException {
    return repairing(file, Level.WARN, () -> DuckDb.readOnly(file, spill));
  }

  /**
   * Opens a DuckDB file read-only without changing it. A damaged write-ahead log is repaired in a
   * temporary copy.
   */
  public static DuckDBConnection read(Path file, Path spill) throws SQLException {
    try {
      return DuckDb.readOnly(file, spill);
    } catch (SQLException failure) {
      var text = String.valueOf(failure.getMessage());
      if (!STALE_LOG.matcher(text).find() && !DAMAGED_ENTRY.matcher(text).find()) {
        throw failure;
      }
      LOG.warn("{} is damaged. The rest of it is read, and it stays as it is", log(file));
      try {
        return readCopy(file, spill);
      } catch (IOException uncopied) {
        throw new SQLException(uncopied.getMessage(), uncopied);
      }
    }
  }

  /**
   * Opens a temporary copy of a DuckDB file and its logs, which another process may be writing.
   * They fit together if the file itself is the same after all are copied.
   */
  static DuckDBConnection readCopy(Path file, Path spill) throws IOException, SQLException {
    var folder = Files.createTempDirectory(spill, "copy");
    try {
      var copy = Files.copy(file, folder.resolve(file.getFileName()));
      try (var logs = Files.newDirectoryStream(file.getParent(), log(copy).getFileName() + "*")) {
        for (var log : logs) {
          Files.copy(log, folder.resolve(log.getFileName()));
        }
      }
      if (Files.mismatch(file, copy) >= 0) {
        throw new IOException(file + " has changed while it was copied");
      }
      return repairing(copy, Level.DEBUG, () -> DuckDb.readOnly(copy, spill));
    } finally {
      // On Unix, DuckDB can go on reading the deleted copy. On Windows, the removal fails, and the
      // copy is removed later with the scratch folder.
      Scratch.removeIfPossible(folder);
    }
  }

  private interface Opening {
    DuckDBConnection open() throws SQLException;
  }

  private static DuckDBConnection repairing(Path file, Level level, Opening opening)
      throws SQLException {
    while (true) {
      try {
        return opening.open();
      } catch (SQLException failure) {
        if (!tryRepair(file, failure, level)) {
          throw failure;
        }
      }
    }
  }

  public static Path log(Path file) {
    return Path.of(file + ".wal");
  }

  /** Returns whether opening a DuckDB file failed because another process has it open. */
  public static boolean isInUse(SQLException failure) {
    return IN_USE.matcher(String.valueOf(failure.getMessage())).find();
  }

  /** Returns whether opening a DuckDB file failed because the file is beyond repair. */
  public static boolean isDamaged(SQLException failure) {
    return DAMAGED_FILE.matcher(String.valueOf(failure.getMessage())).find();
  }

  private static boolean tryRepair(Path file, SQLException failure, Level level) {
    if (STALE_LOG.matcher(String.valueOf(failure.getMessage())).find()) {
      return trySetLogAside(file, failure, level);
    }
    var entry = DAMAGED_ENTRY.matcher(String.valueOf(failure.getMessage()));
    if (!entry.find()) {
      return false;
    }
    try {
      var log = log(file);
      var aside = aside(log);
      if (!Files.exists(aside)) {
        writeAtomically(log, Files.readAllBytes(log), aside);
        LOG.atLevel(level)
            .log("{} was damaged. The rest of it is read, and a copy is in {}", log, aside);
      }
      writeAtomically(log, WriteAheadLog.without(Long.parseLong(entry.group(1)), log), log);
      return true;
    } catch (IOException unreadable) {
      failure.addSuppressed(unreadable);
      return false;
    }
  }

  /**
   * Writes {@code bytes} to {@code to} atomically, with the owner and permissions of {@code log}.
   */
  private static void writeAtomically(Path log, byte[] bytes, Path to) throws IOException {
    var incomplete = Path.of(log + ".new");
    try {
      Ownership.copy(log, Files.write(incomplete, bytes));
      DurableFile.move(incomplete, to);
    } finally {
      Files.deleteIfExists(incomplete);
    }
  }

  private static boolean trySetLogAside(Path file, SQLException failure, Level level) {
    try {
      var log = log(file);
      var aside = Files.move(log, unused(aside(log)));
      LOG.atLevel(level)
          .log("{} was older than its file, as after a second copy, and is now {}", log, aside);
      return true;
    } catch (IOException stays) {
      failure.addSuppressed(stays);
      return false;
    }
  }

  /**
   * Renames a DuckDB file to {@code *.damaged} if the failure shows that it is beyond repair, and
   * returns whether it did.
   */
  public static boolean trySetAside(Path file, SQLException failure) {
    if (!isDamaged(failure)) {
      return false;
    }
    try {
      var log = log(file);
      if (log.toFile().length() > 0) {
        Files.move(log, unused(aside(log)));
      }
      Files.deleteIfExists(log);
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

  /**
   * Returns {@code name}, with a number appended if such a file exists, because a day can be
   * damaged more than once.
   */
  private static Path unused(Path name) {
    var unused = name;
    for (var number = 2; Files.exists(unused); number++) {
      unused = Path.of(name + "." + number);
    }
    return unused;
  }
}
