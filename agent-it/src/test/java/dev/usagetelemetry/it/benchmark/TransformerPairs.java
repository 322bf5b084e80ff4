package dev.usagetelemetry.it.benchmark;

import static dev.usagetelemetry.it.benchmark.ComparedAgent.OURS;
import static dev.usagetelemetry.it.benchmark.ComparedAgent.TRANSFORMER;

import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.util.List;

/**
 * This agent beside one whose transformer changes nothing, on one JDK. The difference is a few
 * percent, and two equal starts differ by more, so it takes many pairs.
 *
 * @param addedClasses how many more a start loads with this agent
 */
record TransformerPairs(Results results, long addedClasses) {

  private static final int PAIRS = 25;

  static TransformerPairs measure(Place place, Program program, BenchmarkProgress progress)
      throws IOException {
    // These two starts also warm up the machine.
    var added = classes(place, program, OURS) - classes(place, program, TRANSFORMER);
    var turns = new Turns(place, program, Results.empty(program, place, TRANSFORMER));
    for (var pair = 0; pair < PAIRS; pair++) {
      turns.runRound(List.of(TRANSFORMER, OURS), progress);
    }
    return new TransformerPairs(turns.results(), added);
  }

  private static long classes(Place place, Program program, ComparedAgent attached)
      throws IOException {
    try (var process = place.command(program, attached).start()) {
      process.awaitOnConsole(program.saysWhenUp());
      Wait.pause(program.settlingTime());
      return Footprint.classes(process);
    }
  }
}
