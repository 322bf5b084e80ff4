package dev.usagetelemetry.it.benchmark;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;

/**
 * The costs of one program on one JDK, with each agent.
 *
 * @param baseline what the others are compared with
 * @param atRest empty if it was not measured
 * @param rounds costs by agent; heavy agents are only in some of them
 */
record Results(
    String program,
    int jdk,
    ComparedAgent baseline,
    Map<ComparedAgent, AtRest> atRest,
    List<Map<ComparedAgent, StartCost>> rounds) {

  static Results empty(Program program, Place place, ComparedAgent baseline) {
    return new Results(
        program.title(),
        place.feature(),
        baseline,
        new EnumMap<>(ComparedAgent.class),
        new ArrayList<>());
  }

  /** The ratio of a start to the baseline's in the same round. */
  Spread ratio(ComparedAgent attached, ToDoubleFunction<StartCost> figure) {
    return pairs(attached, (its, base) -> figure.applyAsDouble(its) / figure.applyAsDouble(base));
  }

  /** The difference between a start and the baseline's in the same round. */
  Spread difference(ComparedAgent attached, ToDoubleFunction<StartCost> figure) {
    return pairs(attached, (its, base) -> figure.applyAsDouble(its) - figure.applyAsDouble(base));
  }

  /** The figures of the baseline. */
  Spread ofBaseline(ToDoubleFunction<StartCost> figure) {
    return pairs(baseline, (its, base) -> figure.applyAsDouble(its));
  }

  private Spread pairs(ComparedAgent attached, ToDoubleBiFunction<StartCost, StartCost> pair) {
    var figures = new ArrayList<Double>();
    for (var round : rounds) {
      var its = round.get(attached);
      var base = round.get(baseline);
      if (its != null && base != null) {
        figures.add(pair.applyAsDouble(its, base));
      }
    }
    return Spread.of(figures);
  }
}
