package dev.usagetelemetry.entry;

/**
 * Waits a minute, then starts reporting if this process is a service without a port, which no
 * loaded class reveals. Used only if the settings may allow reporting such services.
 */
final class WorkerTimer implements Runnable {

  /**
   * How long a process without a port must run to count as a service. A process that ends sooner is
   * a tool or a short job.
   */
  private static final long MIN_WORKER_AGE_NANOS = 60_000_000_000L;

  private final Dormant dormant;
  private final long startNanos;

  private WorkerTimer(Dormant dormant, long startNanos) {
    this.dormant = dormant;
    this.startNanos = startNanos;
  }

  /**
   * Starts a daemon thread in the root thread group, where the host does not wait for it.
   *
   * @param startNanos the value of {@link System#nanoTime} when the agent was attached
   */
  static void start(Dormant dormant, long startNanos) {
    ThreadGroup root = Thread.currentThread().getThreadGroup();
    while (root.getParent() != null) {
      root = root.getParent();
    }
    Thread timer = new Thread(root, new WorkerTimer(dormant, startNanos), "usage-telemetry-timer");
    timer.setDaemon(true);
    timer.setContextClassLoader(null);
    try {
      timer.start();
    } catch (OutOfMemoryError noThread) {
      // Without the timer, only services without a port go unreported. Servers are still recognized
      // by their classes.
    }
  }

  @Override
  public void run() {
    try {
      sleepUntil(startNanos + MIN_WORKER_AGE_NANOS);
      AwakeAgent agent = dormant.wakeUpIfWorker();
      if (agent != null) {
        agent.reportIfWorker(startNanos);
      }
    } catch (Throwable ours) {
      // A failure here must not reach the host application's handler of uncaught exceptions.
    }
  }

  private static void sleepUntil(long nanos) {
    for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
      try {
        Thread.sleep(left / 1_000_000 + 1);
      } catch (InterruptedException byTheHost) {
        // Keep sleeping: some host applications interrupt every thread that they find.
      }
    }
  }
}
