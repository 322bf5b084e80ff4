package dev.usagetelemetry.it.benchmark;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.process.Jdk;
import dev.usagetelemetry.it.process.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Compares the cost of agents in one run: {@code mvn verify -Dmeasure=benchmark}.
 *
 * <p>First, all of them take turns as long as there is time. Each start is compared with one
 * without an agent in the same round, since the machine is about equally busy then. After that come
 * the {@link TransformerPairs}.
 */
public final class Benchmark {

  /** The release on which everything is measured. */
  static final int USUAL_JDK = 17;

  private static final List<Integer> COMPARED_JDKS = List.of(8, USUAL_JDK, 25);
  private static final List<Integer> ALL_JDKS = List.of(8, 11, USUAL_JDK, 21, 25);

  private final Selection selection = Selection.ofThisRun();
  private final BenchmarkProgress progress = new BenchmarkProgress(selection.atMost());
  private final PerformancePage page = new PerformancePage(selection);
  private final List<Turns> turns = new ArrayList<>();
  private final Path directory;
  private final Optional<Network> network;

  private Benchmark(Path directory) throws IOException {
    this.directory = directory;
    this.network = Network.createIsolated(directory);
  }

  /** Runs the benchmark. */
  public static void main(String[] unused) throws IOException {
    var benchmark = new Benchmark(Files.createTempDirectory(Built.target(), "benchmark"));
    try {
      benchmark.compareAgents();
      benchmark.measurePairs();
    } finally {
      benchmark.network.ifPresent(Network::close);
    }
  }

  private void compareAgents() throws IOException {
    progress.say("Fetching servers and agents (once)");
    for (var place : places(COMPARED_JDKS)) {
      var folder = folder(place);
      var tomcat = ServerProgram.tomcat(place, folder);
      var programs = new ArrayList<>(List.of(HelloProgram.on(place, folder), tomcat));
      if (place.feature() == USUAL_JDK) {
        programs.add(ServerProgram.kafka(folder));
      }
      for (var program : programs.stream().filter(selection::includes).toList()) {
        var results = Results.empty(program, place, ComparedAgent.NOTHING);
        if (program.equals(tomcat) && place.feature() == USUAL_JDK) {
          results.atRest().putAll(IdleJvms.measure(place, program, selection.agents()));
        }
        turns.add(new Turns(place, program, results));
      }
    }
    takeTurns();
    page.showComparison(turns.stream().map(Turns::results).toList());
  }

  private void measurePairs() throws IOException {
    var all = new ArrayList<TransformerPairs>();
    for (var place : places(ALL_JDKS)) {
      var program = EmbeddedTomcatProgram.on(place, folder(place));
      if (selection.includes(program)) {
        all.add(TransformerPairs.measure(place, program, progress));
      }
    }
    page.showPairs(all);
  }

  /** Those of the JDKs that are selected and installed. */
  private List<Place> places(List<Integer> features) throws IOException {
    var places = new ArrayList<Place>();
    for (var feature : features.stream().filter(selection::includes).toList()) {
      Jdk.of(feature).ifPresent(jdk -> places.add(new Place(feature, jdk, network)));
    }
    return places;
  }

  private Path folder(Place place) {
    return directory.resolve("on" + place.feature());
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
