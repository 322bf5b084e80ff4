package dev.usagetelemetry.it.benchmark;

import java.time.Duration;

/** Shows how far the benchmark is, and keeps the comparison within its time. */
final class BenchmarkProgress {

  private final long begin = System.nanoTime();
  private final Duration atMost;

  BenchmarkProgress(Duration atMost) {
    this.atMost = atMost;
  }

  void say(String what) {
    System.out.printf("[%s] %s%n", text(elapsed()), what);
  }

  Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  boolean hasTime() {
    return elapsed().compareTo(atMost) < 0;
  }

  private static String text(Duration duration) {
    return "%d:%02d".formatted(duration.toMinutes(), duration.toSecondsPart());
  }
}
