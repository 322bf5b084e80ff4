package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.cost.KernelAccount;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Network;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Compares the cost of agents in one run: {@code mvn -Pbenchmark verify}.
 *
 * <p>First, all of them run side by side, and their idle JVMs are measured. This warms up the
 * machine; no start is timed yet. Then they take turns as long as there is time. Each start is
 * compared with one of an empty agent in the same round, since the machine is about equally busy
 * then.
 */
public final class Benchmark {

  /** Releases with long-term support. */
  private static final List<Integer> FEATURES = List.of(17, 21, 25);

  /** Some programs keep starting for a while after they say that they are up. */
  private static final Duration TO_REST = Duration.ofSeconds(5);

  private static final Duration COUNTED = Duration.ofSeconds(5);

  private final Selection selection;
  private final BenchmarkProgress progress;
  private final List<Turns> turns = new ArrayList<>();

  private Benchmark(Selection selection) {
    this.selection = selection;
    this.progress = new BenchmarkProgress(selection.atMost());
  }

  /** Runs the benchmark. */
  public static void main(String[] unused) throws IOException {
    new Benchmark(Selection.ofThisRun())
        .run(Files.createTempDirectory(Built.target(), "benchmark"));
  }

  private void run(Path directory) throws IOException {
    progress.say("Fetching servers and agents (once)");
    var programs =
        selection.programs(
            List.of(
                new HelloProgram(directory),
                ServerProgram.tomcat(directory),
                ServerProgram.kafka(directory)));
    var network = Network.createIsolated(directory);
    try {
      for (var feature : selection.features(FEATURES)) {
        var jdk = Jdk.of(feature);
        if (jdk.isPresent()) {
          measureIdleJvms(new Place(feature, jdk.get(), network), programs);
        }
      }
      takeTurns();
    } finally {
      network.ifPresent(Network::close);
    }
    PerformancePage.show(turns.stream().map(Turns::results).toList(), selection.isComplete());
  }

  private void measureIdleJvms(Place place, List<Program> programs) throws IOException {
    for (var program : programs) {
      progress.say("Measuring idle JVMs: " + program.title() + ", JDK " + place.feature());
      var result = Results.empty(program.title(), Jdk.version(place.jdk()));
      result.atRest().putAll(atRest(place, program));
      turns.add(new Turns(place, program, result));
    }
  }

  /** Runs all side by side, which saves minutes: they are idle. */
  private Map<ComparedAgent, AtRest> atRest(Place place, Program program) throws IOException {
    var running = new EnumMap<ComparedAgent, JavaProcess>(ComparedAgent.class);
    try {
      for (var attached : selection.agents()) {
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

  /**
   * All agents take part in the first round, and heavy ones only in that. The programs then share
   * the time: a quick one gets more rounds, since a single start of it says less.
   */
  private void takeTurns() throws IOException {
    for (var each : turns) {
      each.runRound(selection.agents(), progress);
    }
    var light = selection.agents().stream().filter(each -> !each.isHeavy()).toList();
    for (var next = next(); next.isPresent(); next = next()) {
      next.get().runRound(light, progress);
    }
  }

  private Optional<Turns> next() {
    return turns.stream()
        .filter(each -> progress.hasTimeFor(each.lastRoundTime()))
        .min(Comparator.comparing(Turns::totalTime));
  }
}
