package dev.usagetelemetry.it.benchmark;

import static dev.usagetelemetry.it.benchmark.ComparedAgent.TRANSFORMER;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The starts of one program on one JDK. Each is compared with the start beside it that has a
 * transformer which changes nothing, since the machine is about equally busy then.
 */
final class Pairs {

  private final Place place;
  private final Program program;
  private final List<ComparedAgent> agents;
  private final List<Double> baseline = new ArrayList<>();
  private final Map<ComparedAgent, List<Double>> ratios = new EnumMap<>(ComparedAgent.class);
  private Duration spent = Duration.ZERO;

  Pairs(Place place, Program program, List<ComparedAgent> agents) {
    this.place = place;
    this.program = program;
    this.agents = agents;
  }

  String title() {
    return program.title();
  }

  int jdk() {
    return place.feature();
  }

  boolean compares(ComparedAgent attached) {
    return agents.contains(attached);
  }

  /** The time of all rounds. */
  Duration spent() {
    return spent;
  }

  boolean hasStarted() {
    return !baseline.isEmpty();
  }

  /** The median processor time of a start with the transformer. */
  double baselineMillis() {
    return Spread.of(baseline).middle();
  }

  Ratio ratio(ComparedAgent attached) {
    return Ratio.of(ratios.getOrDefault(attached, List.of()));
  }

  /** The agents that need more pairs. */
  List<ComparedAgent> unresolved() {
    return agents.stream().filter(each -> !ratio(each).isResolved()).toList();
  }

  /** Starts the program once with the transformer, and once with each of some agents. */
  void runRound(List<ComparedAgent> taking, BenchmarkProgress progress) throws IOException {
    var begin = progress.elapsed();
    if (!hasStarted()) {
      // The first start reads its files from the disk.
      program.cpuMillis(place, TRANSFORMER);
    }
    var order = new ArrayList<>(taking);
    order.add(TRANSFORMER);
    // A start changes the conditions for the next, so each takes each position in turn.
    Collections.rotate(order, baseline.size());
    var millis = new EnumMap<ComparedAgent, Double>(ComparedAgent.class);
    for (var attached : order) {
      millis.put(attached, program.cpuMillis(place, attached));
    }
    double base = millis.remove(TRANSFORMER);
    baseline.add(base);
    millis.forEach((attached, its) -> {
      ratios.computeIfAbsent(attached, any -> new ArrayList<>()).add(its / base);
      progress.say("%s on %d, %s: %s".formatted(title(), jdk(), attached.title(), ratio(attached)));
    });
    spent = spent.plus(progress.elapsed().minus(begin));
  }
}
