package dev.usagetelemetry.it.cost;

import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;

/** Measures several runs of a short program, since the figure of one run is mostly noise. */
public final class ShortRuns {

  private static final String RUNS =
      "i=0; while [ $i -lt $0 ]; do \"$@\" > /dev/null; i=$((i + 1)); done; times";

  private ShortRuns() {}

  /** Average user and system time of one run, as the shell reports it. */
  public static double cpuMillis(JavaCommand command, int runs) throws IOException {
    var times =
        command
            .under("sh", "-c", RUNS, Integer.toString(runs))
            .variable("LC_ALL", "C")
            .run()
            .out()
            .lines()
            .toList();
    var children = times.get(1).split(" ", -1);
    return (millis(children[0]) + millis(children[1])) / runs;
  }

  /** Parses {@code 0m1.230s}. */
  private static double millis(String time) {
    var parts = time.replace("s", "").split("m", -1);
    return Double.parseDouble(parts[0]) * 60_000 + Double.parseDouble(parts[1]) * 1000;
  }
}
