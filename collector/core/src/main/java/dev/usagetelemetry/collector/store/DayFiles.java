package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.schema.Products;
import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.Period;
import java.util.List;

/** A {@link DayStore} that writes to a local data folder and lets no day expire. */
public final class DayFiles implements DayStore {

  private final DayWriter writer;
  private final Archive archive;

  private DayFiles(DayWriter writer, Archive archive) {
    this.writer = writer;
    this.archive = archive;
  }

  public static DayFiles withoutExpiry(DataFolder data, Products products) {
    return new DayFiles(new DayWriter(data), new Archive(data, products));
  }

  @Override
  public void store(LocalDate day, List<StoredMessage> messages) throws NotStored, SQLException {
    try {
      writer.write(day, open -> open.append(messages));
    } catch (SQLException failure) {
      if (DayFile.isInUse(failure)) {
        throw new NotStored("another process has the file for " + day, failure);
      }
      throw failure;
    }
  }

  /**
   * Converts the days before {@code day} to Parquet files. Messages that arrive later for those
   * days are converted by the next call.
   */
  @Override
  public void begin(LocalDate day) throws IOException {
    writer.close();
    archive.tidy(day, Period.ofYears(100));
  }

  @Override
  public void close() {
    writer.close();
  }
}
