package dev.usagetelemetry.collector.store;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.folder.Disk;
import java.io.Closeable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the one DuckDB file that this process has open for storing messages. DuckDB refuses to open
 * a file in two modes at once, so code in this process that reads or converts days also goes
 * through this class.
 */
public final class DayWriter implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DayWriter.class);

  private final DataFolder data;
  private @Nullable OpenDay open;
  private @Nullable LocalDate reserved;
  private final AtomicLong writes = new AtomicLong();

  public DayWriter(DataFolder data) {
    this.data = data;
  }

  public interface Write {
    void to(OpenDay day) throws SQLException;
  }

  /**
   * Runs {@code write} on the day's DuckDB file. A failure closes the file, because DuckDB then
   * needs a new connection.
   */
  public synchronized void write(LocalDate day, Write write) throws SQLException {
    if (day.equals(reserved)) {
      throw new SQLException(day + " is being packed");
    }
    if (closeIfFileLost() || !isOpen(day) || data.writingLock().isTaken()) {
      close();
      open = OpenDay.open(data, day);
    }
    try {
      write.to(requireNonNull(open));
      writes.incrementAndGet();
    } catch (SQLException | RuntimeException failure) {
      close();
      throw failure;
    }
  }

  /** Returns the number of successful writes, without waiting for one that is under way. */
  public long writes() {
    return writes.get();
  }

  /**
   * Returns whether somebody has removed or replaced the open DuckDB file. If so, logs a warning
   * and closes the file.
   */
  public synchronized boolean closeIfFileLost() {
    if (open == null || open.isInPlace()) {
      return false;
    }
    LOG.warn(
        "The file for {} was removed or replaced, with its messages. It is opened anew",
        open.day());
    close();
    return true;
  }

  synchronized boolean isOpen(LocalDate day) {
    return open != null && open.day().equals(day);
  }

  /** Returns a new connection to a day's DuckDB file, for a reader in this process. */
  public synchronized Connection connect(LocalDate day, LocalDate today) throws SQLException {
    if (isOpen(day)) {
      return requireNonNull(open).newConnection();
    }
    // Open today's file in write mode, because a read-only connection would keep new messages from
    // being stored.
    return day.isBefore(today)
        ? DayFile.read(data.openDay(day), data.scratch())
        : DayFile.write(data.openDay(day), data.scratch());
  }

  /**
   * Makes writes to a day fail until the result is closed, so that the day's DuckDB file can be
   * converted to Parquet and removed.
   */
  synchronized Closeable reserve(LocalDate day) {
    if (isOpen(day)) {
      close();
    }
    reserved = day;
    return this::release;
  }

  private synchronized void release() {
    reserved = null;
  }

  /**
   * Closes the open DuckDB file unless it is today's. Other processes cannot read an open file, and
   * on a quiet night no new message would make the writer switch files.
   */
  public synchronized void closeUnless(LocalDate today) {
    if (!isOpen(today)) {
      close();
    }
  }

  /** Closes the open DuckDB file until the next write. */
  @Override
  public synchronized void close() {
    var current = open;
    open = null;
    if (current != null) {
      try {
        current.close();
      } catch (SQLException | RuntimeException failure) {
        LOG.warn(
            "The file for {} could not be closed: {}", current.day(), Disk.cause(failure, data));
      }
    }
  }
}
