package dev.usagetelemetry.collector.reload;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for news so often that a change takes effect within a minute, even if reading it takes half
 * of that.
 */
public final class Polling {
  private static final Logger LOG = LoggerFactory.getLogger(Polling.class);
  private static final long SECONDS_BETWEEN = 5;

  private Polling() {}

  /** Begins, on a thread that ends with the process. */
  public static void start(Runnable look) {
    var thread = new Thread(() -> repeat(look), "reload");
    thread.setDaemon(true);
    thread.start();
  }

  private static void repeat(Runnable look) {
    try {
      while (true) {
        TimeUnit.SECONDS.sleep(SECONDS_BETWEEN);
        try {
          look.run();
        } catch (RuntimeException | OutOfMemoryError failure) {
          LOG.warn("Changed files could not take effect: {}", failure.toString());
        }
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }
}
