package dev.usagetelemetry.it;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** Waits for what must happen soon. On a busy machine, that can take a while. */
public final class Wait {

  private Wait() {}

  /** Waits until a condition holds. An exception means that it does not hold yet. */
  public static void until(Callable<Boolean> holds) {
    until("a condition", holds);
  }

  /**
   * Waits until a condition holds. An exception means that it does not hold yet.
   *
   * @param what is awaited, for the failure's message
   */
  public static void until(String what, Callable<Boolean> holds) {
    Awaitility.await(what)
        .atMost(4, MINUTES)
        .pollInterval(50, MILLISECONDS)
        .ignoreExceptions()
        .until(holds);
  }

  /** Lets a few seconds pass, fewer than ten. */
  public static void pause(Duration duration) {
    Awaitility.await().pollDelay(duration).until(() -> true);
  }
}
