package dev.usagetelemetry.it.benchmark;

import static java.util.Locale.ROOT;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/** Formats the results as Markdown tables. */
final class Table {

  private Table() {}

  /**
   * The processor time of each program's start, relative to no agent.
   *
   * @param agents one column each
   */
  static String ofStarts(List<Results> all, List<ComparedAgent> agents) {
    var columns = new ArrayList<>(List.of("start of", "JDK", "pairs"));
    agents.forEach(agent -> columns.add(agent.title()));
    var table = new StringBuilder(head(columns));
    for (var results : all) {
      var cells = new ArrayList<Object>();
      Collections.addAll(cells, results.program(), results.jdk(), results.rounds().size());
      for (var agent : agents) {
        cells.add(
            agent == results.baseline()
                ? millis(results)
                : times(results.ratio(agent, StartCost::cpuMillis).middle()));
      }
      table.append(row(cells));
    }
    return table.toString();
  }

  /** What else each agent adds to one program. */
  static String ofIdleJvms(Results results) {
    var head =
        head(
            List.of(
                "%s on JDK %d".formatted(results.program(), results.jdk()),
                "time until it is up",
                "resident memory",
                "classes",
                "metaspace",
                "threads",
                "wake-ups a second"));
    return results.atRest().keySet().stream()
        .filter(agent -> agent != results.baseline())
        .map(agent -> idleRow(results, agent))
        .collect(joining("", head, ""));
  }

  private static String idleRow(Results results, ComparedAgent attached) {
    var its = Objects.requireNonNull(results.atRest().get(attached));
    var none = Objects.requireNonNull(results.atRest().get(results.baseline()));
    return String.format(
        ROOT,
        "| %s | %s | %+d MB | %+,.0f | %+.1f MB | %+.0f | %+d |%n",
        attached.title(),
        times(results.ratio(attached, StartCost::upMillis).middle()),
        Math.round(results.difference(attached, StartCost::residentMb).middle()),
        its.classes() - none.classes(),
        its.metaspaceMb() - none.metaspaceMb(),
        its.threads() - none.threads(),
        Math.round(its.wakeUps() - none.wakeUps()));
  }

  /** One row for each JDK. */
  static String ofPairs(List<TransformerPairs> all) {
    var table =
        new StringBuilder(
            head(
                List.of(
                    "start of",
                    "JDK",
                    "pairs",
                    ComparedAgent.TRANSFORMER.title(),
                    "this agent (middle half)",
                    "classes")));
    for (var pairs : all) {
      var results = pairs.results();
      var ratio = results.ratio(ComparedAgent.OURS, StartCost::cpuMillis);
      table.append(
          row(
              List.of(
                  results.program(),
                  results.jdk(),
                  results.rounds().size(),
                  millis(results),
                  String.format(
                      ROOT, "%s (%.2f to %.2f)", times(ratio.middle()), ratio.low(), ratio.high()),
                  "+" + pairs.addedClasses())));
    }
    return table.toString();
  }

  private static String millis(Results results) {
    return String.format(ROOT, "%,.0f ms", results.ofBaseline(StartCost::cpuMillis).middle());
  }

  private static String times(double ratio) {
    return String.format(ROOT, ratio < 10 ? "×%.2f" : "×%.0f", ratio);
  }

  private static String head(List<String> columns) {
    return row(columns) + "|---".repeat(columns.size()) + "|\n";
  }

  private static String row(List<?> cells) {
    return cells.stream().map(String::valueOf).collect(joining(" | ", "| ", " |\n"));
  }
}
