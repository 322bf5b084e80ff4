package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.cli.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * A user's command and all processes that it has started, since scripts start JVMs that outlive
 * them. All of them end with this process, even if somebody ends it early.
 */
final class StartedCommand {

  private static final long TO_END_SECONDS = 30;

  private final Process process;
  private final Thread atShutdown;

  StartedCommand(Process process, Thread atShutdown) {
    this.process = process;
    this.atShutdown = atShutdown;
  }

  /**
   * Starts it.
   *
   * @throws Command.Failed when there is no such program
   */
  static StartedCommand of(ProcessBuilder builder) {
    MarkedProcesses.mark(builder.environment());
    // Add the hook before the start: somebody may end this process right after it.
    var atShutdown = new Thread(StartedCommand::endAll);
    Runtime.getRuntime().addShutdownHook(atShutdown);
    try {
      return new StartedCommand(builder.start(), atShutdown);
    } catch (IOException notFound) {
      Runtime.getRuntime().removeShutdownHook(atShutdown);
      throw new Command.Failed("cannot run \"" + builder.command().get(0) + "\"", notFound);
    }
  }

  /**
   * How it ended.
   *
   * @param exit status, -1 if it had to be killed
   * @param took time since it was asked to end
   */
  record Ended(int exit, Duration took) {}

  /** Whether it runs, or has succeeded and left something running in the background. */
  boolean isAlive() {
    return process.isAlive()
        || (process.exitValue() == 0 && MarkedProcesses.running().findAny().isPresent());
  }

  /** Lets it run until {@code enough} is true, the time is up, or it ends by itself. */
  void letRunUntil(BooleanSupplier enough, Duration atMost) throws InterruptedException {
    var begin = System.nanoTime();
    while (isAlive() && !enough.getAsBoolean() && System.nanoTime() - begin < atMost.toNanos()) {
      TimeUnit.MILLISECONDS.sleep(100);
    }
  }

  /** Asks all its processes to end. */
  Ended end() throws InterruptedException {
    return end(all());
  }

  /** Asks only its child processes to end. It then ends by itself, as strace does. */
  Ended endDescendants() throws InterruptedException {
    return end(children().toList());
  }

  private Ended end(List<ProcessHandle> asked) throws InterruptedException {
    var begin = System.nanoTime();
    var all = all();
    asked.forEach(ProcessHandle::destroy);
    var inTime = process.waitFor(TO_END_SECONDS, TimeUnit.SECONDS);
    var took = Duration.ofNanos(System.nanoTime() - begin);
    while (all.stream().anyMatch(StartedCommand::isRunning)
        && System.nanoTime() - begin < TimeUnit.SECONDS.toNanos(TO_END_SECONDS)) {
      TimeUnit.MILLISECONDS.sleep(20);
    }
    all.forEach(ProcessHandle::destroyForcibly);
    try {
      Runtime.getRuntime().removeShutdownHook(atShutdown);
    } catch (IllegalStateException shuttingDown) {
      // The hook has already started.
    }
    return new Ended(inTime ? process.exitValue() : -1, took);
  }

  private static void endAll() {
    Stream.concat(ProcessHandle.current().descendants(), MarkedProcesses.running())
        .distinct()
        .toList()
        .forEach(ProcessHandle::destroy);
  }

  /**
   * A zombie looks alive, but no longer has a program. Zombies stay in a container whose first
   * process is not an init.
   */
  private static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }

  /**
   * Ids of its processes that are JVMs, judged by program name. Attaching to any other process
   * would end it.
   */
  List<String> jvms() {
    return all().stream()
        .filter(each -> each.info().command().orElse("").matches(".*\\bjavaw?(\\.exe)?"))
        .map(each -> Long.toString(each.pid()))
        .toList();
  }

  private List<ProcessHandle> all() {
    return Stream.concat(children(), Stream.of(process.toHandle())).toList();
  }

  private Stream<ProcessHandle> children() {
    return Stream.concat(process.descendants(), MarkedProcesses.running())
        .filter(each -> each.pid() != process.pid())
        .distinct();
  }
}
