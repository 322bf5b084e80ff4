package dev.usagetelemetry.collector.reload;

import dev.usagetelemetry.collector.thread.VitalThreads;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks for changed files in the background, often enough that a change takes effect within a
 * minute even if reloading takes half a minute.
 */
public final class Polling {
  private static final Logger LOG = LoggerFactory.getLogger(Polling.class);
  private static final long POLL_INTERVAL_SECONDS = 5;

  private Polling() {}

  public static void start(Runnable check) {
    VitalThreads.create("reload", () -> repeat(check)).start();
  }

  private static void repeat(Runnable check) {
    try {
      while (true) {
        TimeUnit.SECONDS.sleep(POLL_INTERVAL_SECONDS);
        try {
          check.run();
        } catch (RuntimeException | OutOfMemoryError failure) {
          LOG.warn("Changed files could not take effect: {}", failure.toString());
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }
}
