package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.fleet.Simulation;
import dev.usagetelemetry.collector.fleet.Simulation.Load;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command {@code simulate}, which computes the load after a whole fleet has restarted, without
 * using the network.
 */
@Command(
    name = "simulate",
    description = "Shows how 'spread' evens out the load after a whole fleet has restarted.")
final class SimulateCommand implements Callable<Integer> {

  private static final String STEPS = " ▁▂▃▄▅▆▇█";
  private static final int MINUTES_PER_COLUMN = 30;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "1000000",
      converter = Bounds.Count.class,
      description = "Number of nodes.")
  private int nodes;

  @Option(
      names = "--restarted-within",
      paramLabel = "DURATION",
      defaultValue = "PT10M",
      description = "The time in which all nodes restarted (${DEFAULT-VALUE}).")
  private Duration restartedWithin;

  @Option(
      names = "--spread",
      split = ",",
      paramLabel = "DURATION",
      defaultValue = "PT0S,PT1H,PT6H,PT24H",
      description = "Values of the agent's setting 'spread' to compare (${DEFAULT-VALUE}).")
  private List<Duration> spreads;

  @Override
  public Integer call() {
    System.out.printf("%,d nodes, restarted within %s%n%n", nodes, restartedWithin);
    System.out.println("spread   mean/s     peak/s   peak over mean");
    for (var spread : spreads) {
      var load = Simulation.of(nodes, restartedWithin, spread, 7);
      System.out.printf(
          "%-7s %7.1f %10.1f %16.2f%n",
          spread, load.meanPerSecond(), load.peakPerSecond(), load.peakOverMean());
    }
    for (var spread : spreads) {
      var load = Simulation.of(nodes, restartedWithin, spread, 7);
      System.out.printf(
          "%nspread=%s, 24 hours, each column half an hour%n|%s|%n", spread, chart(load));
    }
    return 0;
  }

  private static String chart(Load load) {
    var columns = load.minutes().size() / MINUTES_PER_COLUMN;
    var sums = new long[columns];
    for (var minute = 0; minute < load.minutes().size(); minute++) {
      sums[minute / MINUTES_PER_COLUMN] += load.minutes().get(minute);
    }
    var highest = LongStream.of(sums).max().orElse(1);
    var chart = new StringBuilder();
    for (var sum : sums) {
      var step = (int) Math.ceil((STEPS.length() - 1) * (double) sum / highest);
      chart.append(STEPS.charAt(step));
    }
    return chart.toString();
  }
}
