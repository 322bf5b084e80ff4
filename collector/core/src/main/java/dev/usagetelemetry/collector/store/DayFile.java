package dev.usagetelemetry.collector.store;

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

  /** Opens a file, or creates it. A file that cannot be repaired is set aside for a new one. */
  static DuckDBConnection open(Path file, Path spill) throws SQLException {
    while (true) {
      try {
        return write(file, spill);
      } catch (SQLException failure) {
        if (!isSetAside(file, failure)) {
          throw failure;
        }
      }
    }
  }

  /** Opens a file for writing, and repairs its log if necessary. */
  static DuckDBConnection write(Path file, Path spill) throws SQLException {
    return repairing(file, Level.WARN, () -> DuckDb.file(file, spill));
  }

  /**
   * Opens a file only for reading, but repairs its log if necessary. It is for the folder's writer.
   */
  static DuckDBConnection repairAndRead(Path file, Path spill) throws SQLException {
    return repairing(file, Level.WARN, () -> DuckDb.readOnly(file, spill));
  }

  /** Opens a file only for reading, and changes nothing: a damaged log is repaired in a copy. */
  static DuckDBConnection read(Path file, Path spill) throws SQLException {
    try {
      return DuckDb.readOnly(file, spill);
    } catch (SQLException failure) {
      var text = String.valueOf(failure.getMessage());
      if (!STALE_LOG.matcher(text).find() && !DAMAGED_ENTRY.matcher(text).find()) {
        throw failure;
      }
      try {
        return readCopy(file, spill);
      } catch (IOException uncopied) {
        throw new SQLException(uncopied.getMessage(), uncopied);
      }
    }
  }

  private static DuckDBConnection readCopy(Path file, Path spill) throws IOException, SQLException {
    var folder = Files.createTempDirectory(spill, "repaired");
    try {
      var copy = Files.copy(file, folder.resolve(file.getFileName()));
      Files.copy(log(file), log(copy));
      LOG.warn("{} is damaged. The rest of it is read, and it stays as it is", log(file));
      return repairing(copy, Level.DEBUG, () -> DuckDb.readOnly(copy, spill));
    } finally {
      // Unix lets DuckDB read on. On Windows, the copy goes with the scratch folder.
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
        if (!isRepaired(file, failure, level)) {
          throw failure;
        }
      }
    }
  }

  /** DuckDB's log of a file. */
  static Path log(Path file) {
    return Path.of(file + ".wal");
  }

  /** Whether a file could not be opened because another process has it. */
  public static boolean isInUse(SQLException failure) {
    return IN_USE.matcher(String.valueOf(failure.getMessage())).find();
  }

  /** Whether a file could not be opened because it is beyond repair. */
  static boolean isDamaged(SQLException failure) {
    return DAMAGED_FILE.matcher(String.valueOf(failure.getMessage())).find();
  }

  private static boolean isRepaired(Path file, SQLException failure, Level level) {
    if (STALE_LOG.matcher(String.valueOf(failure.getMessage())).find()) {
      return isLogSetAside(file, failure, level);
    }
    var entry = DAMAGED_ENTRY.matcher(String.valueOf(failure.getMessage()));
    if (!entry.find()) {
      return false;
    }
    try {
      var log = log(file);
      var aside = aside(log);
      if (!Files.exists(aside)) {
        writeBeside(log, Files.readAllBytes(log), aside);
        LOG.atLevel(level)
            .log("{} was damaged. The rest of it is read, and a copy is in {}", log, aside);
      }
      writeBeside(log, WriteAheadLog.without(Long.parseLong(entry.group(1)), log), log);
      return true;
    } catch (IOException unreadable) {
      failure.addSuppressed(unreadable);
      return false;
    }
  }

  /** Writes a whole file with the owner of a log, or nothing, as on a full disk. */
  private static void writeBeside(Path log, byte[] bytes, Path to) throws IOException {
    var incomplete = Path.of(log + ".new");
    try {
      Ownership.copy(log, Files.write(incomplete, bytes));
      DurableFile.move(incomplete, to);
    } finally {
      Files.deleteIfExists(incomplete);
    }
  }

  private static boolean isLogSetAside(Path file, SQLException failure, Level level) {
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

  /** Renames a file that the failure shows to be damaged, and returns whether it has done so. */
  static boolean isSetAside(Path file, SQLException failure) {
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

  /** A day may be damaged more than once. */
  private static Path unused(Path name) {
    var unused = name;
    for (var number = 2; Files.exists(unused); number++) {
      unused = Path.of(name + "." + number);
    }
    return unused;
  }
}
