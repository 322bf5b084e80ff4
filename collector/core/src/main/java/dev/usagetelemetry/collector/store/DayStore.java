package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;

/** Stores messages under a day that the caller chooses, in a data folder or in OpenSearch. */
public interface DayStore extends AutoCloseable {

  /**
   * Stores messages of one day durably. If it throws, some may have been stored.
   *
   * @throws NotStored if a retry may succeed
   */
  void store(LocalDate day, List<StoredMessage> messages)
      throws NotStored, IOException, SQLException, InterruptedException;

  /** Tells the store that all days before {@code day} are over. */
  void begin(LocalDate day) throws IOException, SQLException;

  @Override
  void close() throws SQLException;
}
