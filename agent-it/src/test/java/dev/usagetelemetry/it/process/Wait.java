package dev.usagetelemetry.it.process;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for what must happen soon. On a busy machine, that can take a while. */
public final class Wait {

  /**
   * Ends a test that hangs. It proves nothing about speed: for that, compare with a run without the
   * agent. If a test checks that a program was stopped, the program must outlast this limit.
   */
  public static final Duration TIMEOUT = Duration.ofMinutes(4);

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
    patiently(what).ignoreExceptions().until(holds);
  }

  /**
   * For the other ways to wait: for a value, for an assertion, at another pace.
   *
   * @param what is awaited, for the failure's message
   */
  public static ConditionFactory patiently(String what) {
    return Awaitility.await(what).atMost(TIMEOUT).pollInterval(Duration.ofMillis(50));
  }

  /** Lets time pass, less than {@link #TIMEOUT}. */
  public static void pause(Duration duration) {
    patiently("a pause").pollDelay(duration).until(() -> true);
  }
}
