package dev.usagetelemetry.cli.server;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** One run of a user's command, with all processes that it has started. */
final class StartedCommand {

  private static final Duration TO_END = Duration.ofSeconds(30);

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
   * How it ended.
   *
   * @param exit status, -1 if it had to be killed
   * @param took time since it was asked to end
   */
  record Ended(int exit, Duration took) {}

  /**
   * Lets it run until {@code isDone} is true, the time is up, or it ends by itself. A command that
   * has succeeded goes on as long as something runs in the background.
   */
  void letRunUntil(BooleanSupplier isDone, Duration atMost) throws InterruptedException {
    var begin = System.nanoTime();
    processes = trial.running();
    while (isAlive() && !isDone.getAsBoolean() && System.nanoTime() - begin < atMost.toNanos()) {
      TimeUnit.MILLISECONDS.sleep(100);
      processes = trial.running();
    }
  }

  /** Whether it runs, or has succeeded and left something running in the background. */
  boolean isAlive() {
    return process.isAlive() || (process.exitValue() == 0 && !processes.isEmpty());
  }

  /** Whether it has succeeded and left something running. */
  boolean isInBackground() {
    return !process.isAlive() && isAlive();
  }

  /** Words that follow "the command ended"; empty unless it has failed. */
  String describeFailure() {
    return process.isAlive() || process.exitValue() == 0
        ? ""
        : " with status " + process.exitValue();
  }

  /** Its processes, as {@link #letRunUntil} has last seen them. */
  List<ProcessHandle> processes() {
    return processes;
  }

  /** Ends all its processes. */
  Ended end() throws InterruptedException {
    return end(each -> false);
  }

  /** Asks only the other processes to end. It then ends by itself, as strace does. */
  Ended endDescendants() throws InterruptedException {
    return end(process.toHandle()::equals);
  }

  private Ended end(Predicate<ProcessHandle> endsByItself) throws InterruptedException {
    var begin = System.nanoTime();
    trial.stop(endsByItself, TO_END);
    // The JDK learns of the end a moment after the system.
    if (!process.waitFor(1, TimeUnit.SECONDS)) {
      return new Ended(-1, TO_END);
    }
    var took = Duration.ofNanos(Math.max(0, endedAt.join() - begin));
    return new Ended(took.compareTo(TO_END) < 0 ? process.exitValue() : -1, took);
  }
}
