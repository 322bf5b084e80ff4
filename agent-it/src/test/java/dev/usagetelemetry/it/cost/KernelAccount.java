package dev.usagetelemetry.it.cost;

import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A snapshot of the counts that Linux keeps for a process.
 *
 * @param cpuMillis user and system time, in steps of 10 ms
 */
public record KernelAccount(double cpuMillis) {

  /** Reads the counts of a running process. */
  public static KernelAccount of(JavaProcess process) throws IOException {
    var times = Files.readString(Path.of("/proc/" + process.pid(), "stat")).split(" ", -1);
    return new KernelAccount((Long.parseLong(times[13]) + Long.parseLong(times[14])) * 10.0);
  }

  /** Reads the resident memory of a running JVM. */
  static long residentKb(JavaProcess process) throws IOException {
    var status = Files.readString(Path.of("/proc", process.pidOfJvm(), "status"));
    return Long.parseLong(status.replaceFirst("(?s).*VmRSS:\\s*(\\d+).*", "$1"));
  }

  /** A file about a thread; empty if the thread has just ended. */
  public static String read(Path thread, String file) {
    try {
      return Files.readString(thread.resolve(file));
    } catch (IOException ended) {
      return "";
    }
  }
}
