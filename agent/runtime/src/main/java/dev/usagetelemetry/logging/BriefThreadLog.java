package dev.usagetelemetry.logging;

import dev.usagetelemetry.instrument.AgentThread;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes each text on a new, short-lived thread. Logging frameworks leave thread locals behind:
 * Log4j's held the server's class loader for as long as the agent's long-lived thread lived. And a
 * log can block, on a pipe that nobody reads or on an appender's lock. After the timeout the text
 * counts as not written, and nothing more is written until the thread is free again.
 */
public final class BriefThreadLog implements Output {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /**
   * The name of the writing thread. It has 15 characters, since many logs show it in each line and
   * Spring Boot shows only that many.
   */
  private static final String THREAD_NAME = "usage-telemetry";

  private final Output log;
  private final Duration timeout;
  private @Nullable Thread stuck;

  /** Wraps a log with a timeout of ten seconds per text. */
  public BriefThreadLog(Output log) {
    this(log, TIMEOUT);
  }

  BriefThreadLog(Output log, Duration timeout) {
    this.log = log;
    this.timeout = timeout;
  }

  private static final class WriteTask implements Runnable {
    private final Output log;
    private final String text;
    private volatile Reach reach = Reach.NOBODY;

    WriteTask(Output log, String text) {
      this.log = log;
      this.text = text;
    }

    @Override
    public void run() {
      reach = log.write(text);
    }
  }

  @Override
  public Reach expected() {
    return log.expected();
  }

  @Override
  public synchronized Reach write(String text) {
    if (stuck != null && stuck.isAlive()) {
      return Reach.NOBODY;
    }
    var writing = new WriteTask(log, text);
    var thread = AgentThread.of(THREAD_NAME, writing);
    try {
      thread.start();
      TimeUnit.NANOSECONDS.timedJoin(thread, timeout.toNanos());
    } catch (InterruptedException fromTheServer) {
      Thread.currentThread().interrupt();
    } catch (OutOfMemoryError noThread) {
      return Reach.NOBODY;
    }
    stuck = thread.isAlive() ? thread : null;
    return stuck == null ? writing.reach : Reach.NOBODY;
  }
}
