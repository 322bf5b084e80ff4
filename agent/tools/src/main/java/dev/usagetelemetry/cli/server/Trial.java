package dev.usagetelemetry.cli.server;

import dev.usagetelemetry.cli.Command;
import dev.usagetelemetry.cli.Progress;
import dev.usagetelemetry.profile.ShownText;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The only way in which {@code preview} and {@code verify} run a user's command. All that it starts
 * is opted out, and ends with the trial, even if somebody ends this process early.
 */
final class Trial implements AutoCloseable {

  /** Says no also to an agent that does not know the mark, and on a system that has none. */
  static final String OPT_OUT = "USAGE_TELEMETRY_OPTOUT";

  /** Whoever has asked this process to end may soon kill it: Docker does after ten seconds. */
  private static final Duration IN_A_HURRY = Duration.ofSeconds(5);

  private final TypedCommand command;
  private final ProcessMark mark;
  private final StartedProcesses processes;
  private final PrintWriter remarks;
  private final Thread atShutdown = new Thread(this::abort);
  private boolean isAborted;
  private volatile boolean hasLeftProcesses;

  private Trial(TypedCommand command, ProcessMark mark, PrintWriter remarks) {
    this.command = command;
    this.mark = mark;
    this.processes = new StartedProcesses(mark);
    this.remarks = remarks;
  }

  /**
   * Says what cannot be assured for this command, and starts nothing yet.
   *
   * @throws Command.Failed when there is no such program, or nothing can be assured
   */
  static Trial of(List<String> command, PrintWriter remarks) {
    var typed = new TypedCommand(command);
    Caveats.refuseHandover(typed);
    var obstacle = typed.obstacle();
    if (obstacle.isPresent()) {
      throw new Command.Failed(cannotRun(command) + ": " + obstacle.get());
    }
    var trial = new Trial(typed, ProcessMark.claim(), remarks);
    Caveats.of(typed, trial.mark.strength()).forEach(trial::say);
    Runtime.getRuntime().addShutdownHook(trial.atShutdown);
    return trial;
  }

  private static String cannotRun(List<String> command) {
    return "cannot run \"" + command.get(0) + "\"";
  }

  TypedCommand command() {
    return command;
  }

  /**
   * Starts one run.
   *
   * @throws Command.Failed when the program cannot be run
   */
  synchronized StartedCommand start(ProcessBuilder builder) {
    throwIfAborted();
    builder.environment().put(OPT_OUT, "true");
    mark.addTo(builder.environment());
    try {
      var process = builder.start();
      processes.add(process.toHandle());
      return new StartedCommand(process, this);
    } catch (IOException notFound) {
      throw new Command.Failed(cannotRun(builder.command()), notFound);
    }
  }

  /** The processes of the current run. */
  List<ProcessHandle> running() throws InterruptedException {
    var running = processes.running();
    throwIfAborted();
    return running;
  }

  /** As {@link StartedProcesses#stop}; names what is left. */
  void stop(Predicate<ProcessHandle> endsByItself, Duration grace) throws InterruptedException {
    var left = processes.stop(endsByItself, grace);
    if (!left.isEmpty()) {
      hasLeftProcesses = true;
      say(
          "The command has started processes that you may not stop. Stop them as root: kill "
              + left.stream()
                  .map(each -> Long.toString(each.pid()))
                  .collect(Collectors.joining(" ")));
    }
  }

  /** Whether a run has left something that could not be stopped. */
  boolean hasLeftProcesses() {
    return hasLeftProcesses;
  }

  /** Prints a remark for the user. */
  void say(String line) {
    Progress.done();
    remarks.println(ShownText.printable(line));
  }

  private synchronized void throwIfAborted() {
    if (isAborted) {
      throw new Command.Failed("interrupted");
    }
  }

  private void abort() {
    synchronized (this) {
      isAborted = true;
    }
    try {
      stop(each -> false, IN_A_HURRY);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(atShutdown);
      mark.close();
    } catch (IllegalStateException shuttingDown) {
      // The hook has started, and still needs the mark.
    }
  }
}
