package dev.usagetelemetry.collector.store;

import java.io.IOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;

/** Stores messages of any day. Those of one node are merged by the {@link MergeRule}. */
public interface DayStore extends AutoCloseable {

  /**
   * Stores messages of one day. All of them are safe when it returns; if it fails, some may be.
   *
   * @throws NotStored if it may succeed later
   */
  void store(LocalDate day, List<StoredMessage> messages)
      throws NotStored, IOException, SQLException, InterruptedException;

  /** A day has begun, so those before it are over. */
  void begin(LocalDate day) throws IOException, SQLException;

  @Override
  void close() throws SQLException;
}
