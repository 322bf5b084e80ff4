package dev.usagetelemetry.cli.server;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds and stops the processes that the user's command has started, including a daemon that is no
 * longer our descendant, as after Tomcat's {@code startup.sh}.
 *
 * <p>A process counts if it is newer than this object, and has our {@link ProcessMark} or a parent
 * that counts.
 */
final class StartedProcesses {

  private static final long POLL_INTERVAL_MILLIS = 50;

  /**
   * How long we wait after SIGKILL. The system needs a moment to free the memory of a large
   * process.
   */
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

  private final ProcessMark mark;
  private final Set<ProcessHandle> older = ProcessHandle.allProcesses().collect(Collectors.toSet());
  private final Set<ProcessHandle> known = new HashSet<>();

  StartedProcesses(ProcessMark mark) {
    this.mark = mark;
  }

  synchronized void add(ProcessHandle process) {
    known.add(process);
  }

  List<ProcessHandle> running() throws InterruptedException {
    var running = scan();
    if (!running.isEmpty()) {
      return running;
    }
    // Scan once more, because one scan misses a daemon that is forked while we list the processes.
    TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
    return scan();
  }

  private synchronized List<ProcessHandle> scan() {
    var others =
        ProcessHandle.allProcesses()
            .filter(each -> !older.contains(each) && !known.contains(each))
            .collect(Collectors.toCollection(HashSet::new));
    do {
      others.removeAll(known);
    } while (known.addAll(others.stream().filter(this::isOfTheCommand).toList()));
    known.removeIf(each -> !isRunning(each));
    return known.stream().sorted(Comparator.comparingLong(ProcessHandle::pid)).toList();
  }

  private boolean isOfTheCommand(ProcessHandle process) {
    return process.parent().filter(known::contains).isPresent() || mark.isOn(process);
  }

  private static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && !ProcessFiles.of(process).isZombie();
  }

  /**
   * Sends SIGTERM to the command's processes, and SIGKILL after the grace period.
   *
   * @param endsByItself selects processes that get no SIGTERM, but are waited for
   * @return the processes that still run, as when this user may not signal them
   */
  List<ProcessHandle> stop(Predicate<ProcessHandle> endsByItself, Duration grace)
      throws InterruptedException {
    signal(each -> endsByItself.test(each) || each.destroy(), grace);
    signal(ProcessHandle::destroyForcibly, KILL_TIMEOUT);
    return running();
  }

  /**
   * Signals the command's processes, waits for their end, and repeats that for new ones, for at
   * most {@code atMost} in all. A new process is not signaled at once, because it may be how a
   * script stops its server.
   *
   * @param signal sends the signal, and returns whether to wait for that process
   */
  private void signal(Predicate<ProcessHandle> signal, Duration atMost)
      throws InterruptedException {
    var deadline = System.nanoTime() + atMost.toNanos();
    var tried = new HashSet<ProcessHandle>();
    while (System.nanoTime() - deadline < 0) {
      var round = running().stream().filter(tried::add).toList();
      if (round.isEmpty()) {
        return;
      }
      var reached = round.stream().filter(signal).toList();
      while (reached.stream().anyMatch(StartedProcesses::isRunning)
          && System.nanoTime() - deadline < 0) {
        TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
      }
    }
  }
}
