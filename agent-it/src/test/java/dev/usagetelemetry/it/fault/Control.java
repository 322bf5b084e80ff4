package dev.usagetelemetry.it.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ConcurrentHashMap;

/** Runs hosts without the agent, for comparison: each once in a test JVM. */
final class Control {

  private static final ConcurrentHashMap<String, Ended> RUNS = new ConcurrentHashMap<>();

  private Control() {}

  static Ended of(Host host, String ending) {
    return RUNS.computeIfAbsent(
        host + ending,
        unused -> {
          try {
            return new Running(host, Folders.create(), (command, folder) -> {}).end(ending);
          } catch (IOException notRun) {
            throw new UncheckedIOException(notRun);
          }
        });
  }
}
