package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.cost.KernelAccount;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Counts classes, threads and wake-ups of a program that has started and has nothing to do. */
final class IdleJvms {

  /** Some programs keep starting for a while after they say that they are up. */
  private static final Duration TO_REST = Duration.ofSeconds(5);

  private static final Duration COUNTED = Duration.ofSeconds(5);

  private IdleJvms() {}

  /** Runs all side by side, which saves minutes: they are idle. */
  static Map<ComparedAgent, AtRest> measure(
      Place place, Program program, List<ComparedAgent> agents) throws IOException {
    var running = new EnumMap<ComparedAgent, JavaProcess>(ComparedAgent.class);
    try {
      for (var attached : agents) {
        var process = place.command(program, attached).start();
        running.put(attached, process);
        process.awaitOnConsole(program.saysWhenUp());
      }
      Wait.pause(TO_REST);
      var before = accounts(running);
      Wait.pause(COUNTED);
      var after = accounts(running);
      var atRest = new EnumMap<ComparedAgent, AtRest>(ComparedAgent.class);
      for (var each : running.entrySet()) {
        // After the threads are counted, since querying a JVM starts one.
        var loaded = Footprint.of(each.getValue());
        var now = Objects.requireNonNull(after.get(each.getKey()));
        var earlier = Objects.requireNonNull(before.get(each.getKey()));
        atRest.put(
            each.getKey(),
            new AtRest(
                loaded.classes(),
                loaded.metaspaceKb() / 1024,
                now.wakeUps().size(),
                (double) now.wakeUpsSince(earlier) / COUNTED.toSeconds()));
      }
      return atRest;
    } finally {
      running.values().forEach(JavaProcess::close);
    }
  }

  private static Map<ComparedAgent, KernelAccount> accounts(Map<ComparedAgent, JavaProcess> running)
      throws IOException {
    var accounts = new EnumMap<ComparedAgent, KernelAccount>(ComparedAgent.class);
    for (var each : running.entrySet()) {
      accounts.put(each.getKey(), KernelAccount.of(each.getValue()));
    }
    return accounts;
  }
}
