package dev.usagetelemetry.it.cost;

import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A snapshot of the counts that Linux keeps for a process.
 *
 * @param cpuMillis user and system time, in steps of 10 ms
 * @param residentMb resident memory
 * @param wakeUps of each thread: how often it has waited and gone on
 */
public record KernelAccount(double cpuMillis, double residentMb, Map<String, Long> wakeUps) {

  private static final Pattern RESIDENT = Pattern.compile("(?m)^VmRSS:\\s+(\\d+) kB");
  private static final Pattern WAITED = Pattern.compile("(?m)^voluntary_ctxt_switches:\\s+(\\d+)");

  /** Reads the counts of a running process. */
  public static KernelAccount of(JavaProcess process) throws IOException {
    var files = Path.of("/proc/" + process.pid());
    var wakeUps = new TreeMap<String, Long>();
    try (var threads = Files.list(files.resolve("task"))) {
      for (var thread : threads.toList()) {
        wakeUps.put(thread.getFileName().toString(), number(WAITED, thread));
      }
    }
    var times = Files.readString(files.resolve("stat")).split(" ", -1);
    return new KernelAccount(
        (Long.parseLong(times[13]) + Long.parseLong(times[14])) * 10.0,
        number(RESIDENT, files) / 1024.0,
        wakeUps);
  }

  /** Wake-ups since an earlier snapshot, without threads that have ended. */
  public long wakeUpsSince(KernelAccount earlier) {
    return wakeUps.entrySet().stream()
        .mapToLong(each -> each.getValue() - earlier.wakeUps.getOrDefault(each.getKey(), 0L))
        .sum();
  }

  /** A file about a thread; empty if the thread has just ended. */
  public static String read(Path thread, String file) {
    try {
      return Files.readString(thread.resolve(file));
    } catch (IOException ended) {
      return "";
    }
  }

  private static long number(Pattern line, Path of) {
    var found = line.matcher(read(of, "status"));
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }
}
