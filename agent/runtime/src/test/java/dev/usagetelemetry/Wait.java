package dev.usagetelemetry;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Waits for what must happen soon. On a busy machine, that can take a while. */
public final class Wait {

  /** Ends a test that hangs, and proves nothing about speed. For JUnit's {@code @Timeout}. */
  public static final long TIMEOUT_SECONDS = 240;

  public static final Duration TIMEOUT = Duration.ofSeconds(TIMEOUT_SECONDS);

  private Wait() {}

  /** Replaces Awaitility's {@code await()}, which gives up after ten seconds. */
  public static ConditionFactory patiently() {
    return Awaitility.await().atMost(TIMEOUT);
  }
}
