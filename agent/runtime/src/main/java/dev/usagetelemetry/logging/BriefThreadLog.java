package dev.usagetelemetry.logging;

import dev.usagetelemetry.instrument.AgentThread;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes each text on a new, short-lived thread, since logging frameworks leave thread locals
 * behind (Log4j's held the server's class loader) and can block on a pipe or a lock. After the
 * timeout the text counts as not written, and nothing more is written until that thread ends.
 */
public final class BriefThreadLog implements Output {

  private static final Duration TIMEOUT = AgentThread.timeoutOfSeconds(10);

  /**
   * The name has 15 characters, since Spring Boot's log shows only that many of a thread's name.
   */
  private static final String THREAD_NAME = "usage-telemetry";

  private final Output log;
  private final Duration timeout;
  private @Nullable Thread stuck;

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
