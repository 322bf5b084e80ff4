package dev.usagetelemetry.collector.store;

import static java.util.Objects.requireNonNull;

import java.io.Closeable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one day of a folder that this process has open for writing. DuckDB refuses to open a file in
 * two ways at once, so the page and the packing of this process ask here too.
 */
public final class DayWriter implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DayWriter.class);

  private final DataFolder data;
  private @Nullable OpenDay open;
  private @Nullable LocalDate reserved;

  public DayWriter(DataFolder data) {
    this.data = data;
  }

  /** Writes to a day. */
  interface Write {
    void to(OpenDay day) throws SQLException;
  }

  /** Opens a day if necessary, and writes to it. After a failure, DuckDB needs a new connection. */
  synchronized void write(LocalDate day, Write write) throws SQLException {
    if (day.equals(reserved)) {
      throw new SQLException(day + " is being packed");
    }
    if (hasLostItsFile() || !isOpen(day) || data.writingLock().isTaken()) {
      close();
      open = OpenDay.open(data, day);
    }
    try {
      write.to(requireNonNull(open));
    } catch (SQLException | RuntimeException failure) {
      close();
      throw failure;
    }
  }

  /** Closes the open day if somebody has removed or replaced its file, and says whether it has. */
  synchronized boolean hasLostItsFile() {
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

  /** Opens a day for a reader in this process. */
  synchronized Connection connect(LocalDate day, LocalDate today) throws SQLException {
    if (isOpen(day)) {
      return requireNonNull(open).newConnection();
    }
    // A message may need today's file at any moment, and a connection for reading would keep it
    // out.
    return day.isBefore(today)
        ? DayFile.read(data.openDay(day), data.scratch())
        : DayFile.write(data.openDay(day), data.scratch());
  }

  /** Keeps messages out of a day while it is packed, since its file is removed afterward. */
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

  /** Other processes can read a day only when it is closed, and no message may come at night. */
  synchronized void closeUnless(LocalDate today) {
    if (!isOpen(today)) {
      close();
    }
  }

  /** Closes the open day. The next write opens one again. */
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
