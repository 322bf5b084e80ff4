package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.Period;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores messages of any day in a folder on this machine. */
public final class DayFiles implements DayStore {

  private final DataFolder data;
  private final Archive archive;
  private final Period keep;
  private @Nullable OpenDay open;
  private @Nullable LocalDate today;

  /**
   * Opens no file yet.
   *
   * @param keep how long a day is kept
   */
  public DayFiles(DataFolder data, Archive archive, Period keep) {
    this.data = data;
    this.archive = archive;
    this.keep = keep;
  }

  /** Keeps every day, however old. */
  public static DayFiles withoutExpiry(DataFolder data, Products products) {
    return new DayFiles(data, new Archive(data, products), Period.ofYears(100));
  }

  @Override
  public void store(LocalDate day, List<StoredMessage> messages) throws NotStored, SQLException {
    var current = open;
    if (current == null
        || !current.day().equals(day)
        || !current.isInPlace()
        || data.writingLock().isTaken()) {
      close();
      current = open(day);
      open = current;
    }
    current.append(messages);
  }

  private OpenDay open(LocalDate day) throws NotStored, SQLException {
    try {
      return OpenDay.open(data, day);
    } catch (SQLException failure) {
      if (DayFile.isInUse(failure)) {
        throw new NotStored("another process has the file for " + day, failure);
      }
      throw failure;
    }
  }

  /** Keeps today's file open, since the next message is for it. */
  @Override
  public void rest() throws SQLException {
    if (open != null && (!open.day().equals(today) || data.writingLock().isTaken())) {
      close();
    }
  }

  /** Packs the days before this one. Late messages are packed with the next day. */
  @Override
  public void begin(LocalDate day) throws IOException, SQLException {
    close();
    today = day;
    archive.tidy(day, keep);
  }

  @Override
  public void close() throws SQLException {
    var current = open;
    open = null;
    if (current != null) {
      current.close();
    }
  }
}
