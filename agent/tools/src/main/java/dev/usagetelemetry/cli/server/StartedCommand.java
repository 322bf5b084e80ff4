package dev.usagetelemetry.cli.server;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * One run of the user's command under {@code preview} or {@code verify}, with all processes that it
 * has started.
 */
final class StartedCommand {

  private static final Duration STOP_GRACE_PERIOD = Duration.ofSeconds(30);

  private final Process process;
  private final Trial trial;
  private final CompletableFuture<Long> endedAt;
  private List<ProcessHandle> processes = List.of();

  StartedCommand(Process process, Trial trial) {
    this.process = process;
    this.trial = trial;
    this.endedAt = process.onExit().thenApply(ended -> System.nanoTime());
  }

  /**
   * How the command has ended.
   *
   * @param exit its exit status, or -1 if it did not stop within the grace period
   * @param took the time from our request to stop until its end
   */
  record Ended(int exit, Duration took) {}

  /**
   * Waits until {@code isDone} is true, the time is up, or the command has ended. A command that
   * has exited with 0 counts as running while it has background processes.
   */
  void letRunUntil(BooleanSupplier isDone, Duration atMost) throws InterruptedException {
    var begin = System.nanoTime();
    processes = trial.running();
    while (isAlive() && !isDone.getAsBoolean() && System.nanoTime() - begin < atMost.toNanos()) {
      TimeUnit.MILLISECONDS.sleep(100);
      processes = trial.running();
    }
  }

  /** Returns whether the command is running, or has exited with 0 and left background processes. */
  boolean isAlive() {
    return process.isAlive() || (process.exitValue() == 0 && !processes.isEmpty());
  }

  boolean isInBackground() {
    return !process.isAlive() && isAlive();
  }

  /** Returns " with status N" if the command has failed, and otherwise an empty string. */
  String describeFailure() {
    return process.isAlive() || process.exitValue() == 0
        ? ""
        : " with status " + process.exitValue();
  }

  /** Returns the command's processes at the last poll of {@link #letRunUntil}. */
  List<ProcessHandle> processes() {
    return processes;
  }

  Ended end() throws InterruptedException {
    return end(each -> false);
  }

  /**
   * Stops the processes that the command has started, and lets the command exit by itself within
   * the grace period. This is for {@code strace}, which exits with the traced server.
   */
  Ended endDescendants() throws InterruptedException {
    return end(process.toHandle()::equals);
  }

  private Ended end(Predicate<ProcessHandle> endsByItself) throws InterruptedException {
    var begin = System.nanoTime();
    trial.stop(endsByItself, STOP_GRACE_PERIOD);
    // Java learns of a process's end a moment after the operating system does.
    if (!process.waitFor(1, TimeUnit.SECONDS)) {
      return new Ended(-1, STOP_GRACE_PERIOD);
    }
    var took = Duration.ofNanos(Math.max(0, endedAt.join() - begin));
    return new Ended(took.compareTo(STOP_GRACE_PERIOD) < 0 ? process.exitValue() : -1, took);
  }
}
