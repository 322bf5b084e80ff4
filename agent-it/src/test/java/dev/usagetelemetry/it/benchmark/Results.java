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
 * @param rounds costs by agent; heavy agents are only in some of them
 */
record Results(
    String program,
    String jdk,
    Map<ComparedAgent, AtRest> atRest,
    List<Map<ComparedAgent, StartCost>> rounds) {

  static Results empty(String program, String jdk) {
    return new Results(program, jdk, new EnumMap<>(ComparedAgent.class), new ArrayList<>());
  }

  /** The ratio of a start to the one with an empty agent in the same round. */
  Spread ratio(ComparedAgent attached, ToDoubleFunction<StartCost> figure) {
    return pairs(attached, (its, empty) -> figure.applyAsDouble(its) / figure.applyAsDouble(empty));
  }

  /** The difference between a start and the one with an empty agent in the same round. */
  Spread difference(ComparedAgent attached, ToDoubleFunction<StartCost> figure) {
    return pairs(attached, (its, empty) -> figure.applyAsDouble(its) - figure.applyAsDouble(empty));
  }

  /** The figures of the empty agent. */
  Spread baseline(ToDoubleFunction<StartCost> figure) {
    return pairs(ComparedAgent.EMPTY, (its, empty) -> figure.applyAsDouble(its));
  }

  private Spread pairs(ComparedAgent attached, ToDoubleBiFunction<StartCost, StartCost> pair) {
    var figures = new ArrayList<Double>();
    for (var round : rounds) {
      var its = round.get(attached);
      var empty = round.get(ComparedAgent.EMPTY);
      if (its != null && empty != null) {
        figures.add(pair.applyAsDouble(its, empty));
      }
    }
    return Spread.of(figures);
  }
}
