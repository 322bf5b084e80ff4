package dev.usagetelemetry.report;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Reads a value from the server, such as a product's own telemetry switch, on a separate thread and
 * with a timeout.
 */
public final class SwitchReader {

  private final ReadingRunner runner;

  public SwitchReader(Duration timeout, SwallowedErrors swallowed) {
    this.runner = new ReadingRunner(timeout, timeout, swallowed);
  }

  /**
   * Runs a reading and returns its result.
   *
   * @param name identifies the reading, so that it is not started again while it is stuck
   * @throws ReadingFailed if the reading fails, times out or returns null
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
