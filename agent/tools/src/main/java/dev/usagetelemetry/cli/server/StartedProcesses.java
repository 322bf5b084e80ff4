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
 * Finds and stops the processes that a user's command has started. A script such as Tomcat's {@code
 * startup.sh} leaves its server in the background, where it is nobody's descendant.
 *
 * <p>A process is the command's if it has the mark, or if its parent was the command's when we
 * looked. One that was there before the command never is.
 */
final class StartedProcesses {

  private static final long PAUSE_MILLIS = 50;

  /** The system needs a moment to take back the memory of a large process. */
  private static final Duration TO_DIE = Duration.ofSeconds(10);

  private final ProcessMark mark;
  private final Set<ProcessHandle> older = ProcessHandle.allProcesses().collect(Collectors.toSet());
  private final Set<ProcessHandle> known = new HashSet<>();

  StartedProcesses(ProcessMark mark) {
    this.mark = mark;
  }

  /** Adds the command's own process. */
  synchronized void add(ProcessHandle process) {
    known.add(process);
  }

  /** Those that run now, by their ids. */
  List<ProcessHandle> running() throws InterruptedException {
    var running = look();
    if (!running.isEmpty()) {
      return running;
    }
    // One look misses a daemon whose parent ends between the listing and the reading.
    TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    return look();
  }

  private synchronized List<ProcessHandle> look() {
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
   * Asks them to end, and kills those that are left after a time.
   *
   * @param endsByItself one that is not asked, but waited for
   * @return those that still run, since this user may not signal them
   */
  List<ProcessHandle> stop(Predicate<ProcessHandle> endsByItself, Duration grace)
      throws InterruptedException {
    signal(each -> endsByItself.test(each) || each.destroy(), grace);
    signal(ProcessHandle::destroyForcibly, TO_DIE);
    return running();
  }

  /**
   * Signals in rounds, since a process may start another one meanwhile. That one waits for the next
   * round: it may be the command with which a script stops its server.
   *
   * @param signal returns whether the process has got it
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
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    }
  }
}
