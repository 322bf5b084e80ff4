package dev.usagetelemetry.it.benchmark;

import static dev.usagetelemetry.it.benchmark.ComparedAgent.OURS;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.host.ManyRoutes;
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
 * Compares the processor time of starts: {@code mvn verify -Dmeasure=benchmark}. It runs pairs
 * until each {@link Ratio} is resolved or its time is up.
 */
public final class Benchmark {

  /** The release on which everything is measured. */
  private static final int USUAL_JDK = 17;

  private static final List<Integer> JDKS = List.of(8, USUAL_JDK, 25);

  private final Selection selection = Selection.ofThisRun();
  private final BenchmarkProgress progress = new BenchmarkProgress(selection.atMost());
  private final List<Pairs> rows = new ArrayList<>();

  private Benchmark() {}

  /** Runs the benchmark. */
  public static void main(String[] unused) throws IOException {
    var directory = Files.createTempDirectory(Built.target(), "benchmark");
    var network = Network.createIsolated(directory);
    try {
      new Benchmark().run(directory, network);
    } finally {
      network.ifPresent(Network::close);
    }
  }

  private void run(Path directory, Optional<Network> network) throws IOException {
    progress.say("Fetching servers and agents (once)");
    for (int feature : JDKS) {
      var jdk = selection.includes(feature) ? Jdk.of(feature) : Optional.<Path>empty();
      if (jdk.isPresent()) {
        addRows(new Place(feature, jdk.get(), network), directory.resolve("on" + feature));
      }
    }
    resolve();
    rows.sort(Comparator.comparing(Pairs::title, String.CASE_INSENSITIVE_ORDER).reversed());
    PerformancePage.showStarts(rows.stream().filter(Pairs::hasStarted).toList(), selection);
  }

  private void addRows(Place place, Path folder) throws IOException {
    var isUsual = place.feature() == USUAL_JDK;
    var agents = isUsual ? ComparedAgent.COMPARED : List.of(OURS);
    add(place, EmbeddedTomcatProgram.on(place, folder), agents);
    if (isUsual) {
      add(place, HelloProgram.on(place, folder), agents);
      add(
          place,
          SpringBootProgram.in(Files.createDirectory(folder.resolve("shop"))),
          List.of(OURS, ComparedAgent.JMX_EXPORTER));
      var routes = ManyRoutes.build(Files.createDirectory(folder.resolve("routes")), 1000);
      add(place, new ManyHooksProgram(routes, routes.brand()), List.of(OURS));
    }
  }

  private void add(Place place, Program program, List<ComparedAgent> agents) {
    if (selection.includes(program)) {
      rows.add(new Pairs(place, program, agents.stream().filter(selection::includes).toList()));
    }
  }

  /** The rows share the time, so that a noisy one cannot take it all. */
  private void resolve() throws IOException {
    while (progress.hasTime()) {
      var next =
          rows.stream()
              .filter(row -> !row.unresolved().isEmpty())
              .min(Comparator.comparing(Pairs::spent));
      if (next.isEmpty()) {
        return;
      }
      next.get().runRound(next.get().unresolved(), progress);
    }
  }
}
