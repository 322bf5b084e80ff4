package dev.usagetelemetry.it.benchmark;

import static java.util.Locale.ROOT;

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

  void say(String where, ComparedAgent attached, StartCost cost) {
    say(
        String.format(
            ROOT,
            "%s, %s: %,.0f ms of processor time, up after %,.0f ms",
            where,
            attached.title(),
            cost.cpuMillis(),
            cost.upMillis()));
  }

  Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  /** Whether there is time for something that takes this long. */
  boolean hasTimeFor(Duration something) {
    return elapsed().plus(something).compareTo(atMost) < 0;
  }

  private static String text(Duration duration) {
    return "%d:%02d".formatted(duration.toMinutes(), duration.toSecondsPart());
  }
}
