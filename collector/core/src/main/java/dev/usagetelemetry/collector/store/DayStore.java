package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;

/**
 * Stores messages under a day that the caller chooses. Messages of the same node and day are merged
 * by the {@link MergeRule}.
 */
public interface DayStore extends AutoCloseable {

  /**
   * Stores messages of one day. When the call returns, all are durable. If it throws, some may have
   * been stored.
   *
   * @throws NotStored if a retry may succeed
   */
  void store(LocalDate day, List<StoredMessage> messages)
      throws NotStored, IOException, SQLException, InterruptedException;

  /** Notifies the store that {@code day} has begun, so that all earlier days are over. */
  void begin(LocalDate day) throws IOException, SQLException;

  @Override
  void close() throws SQLException;
}
