package dev.usagetelemetry.report;

import dev.usagetelemetry.capture.ReadingFailed;
import dev.usagetelemetry.debug.SwallowedErrors;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/** Reads the switches of products as a part of a message is read: on a thread, with a deadline. */
public final class SwitchReader {

  private final ReadingRunner runner;

  /** Allows this time for each reading. */
  public SwitchReader(Duration deadline, SwallowedErrors swallowed) {
    this.runner = new ReadingRunner(deadline, deadline, swallowed);
  }

  /**
   * The result of a reading.
   *
   * @param name of what is read: a reading that is stuck is not started again
   * @throws ReadingFailed if it fails or is late
   */
  public synchronized <T> T read(String name, Callable<T> reading) {
    if (runner.isStuck(name)) {
      throw new ReadingFailed("took too long");
    }
    var failures = new HashMap<String, String>();
    var result = runner.collect(Map.of(name, reading), failures).get(name);
    if (result == null) {
      throw new ReadingFailed(failures.getOrDefault(name, ""));
    }
    return result;
  }
}
