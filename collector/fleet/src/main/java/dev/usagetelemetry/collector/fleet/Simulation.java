package dev.usagetelemetry.collector.fleet;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/**
 * Simulates the load on a collector after all nodes of a fleet have restarted within some minutes.
 * Each node reports an hour after its start and then every 24 hours. The setting {@code spread}
 * delays each node once by a random time, before its second report.
 */
public final class Simulation {

  private static final int MINUTE = 60;
  private static final int HOUR = 60 * MINUTE;
  private static final int DAY = 24 * HOUR;

  private Simulation() {}

  /**
   * The simulated load on a collector.
   *
   * @param minutes the number of requests in each minute of the third day, when all delays are over
   */
  public record Load(List<Long> minutes) {

    /** Returns the average requests per second during the busiest minute. */
    public double peakPerSecond() {
      return minutes.stream().mapToLong(Long::longValue).max().orElse(0) / (double) MINUTE;
    }

    public double meanPerSecond() {
      return minutes.stream().mapToLong(Long::longValue).sum() / (double) DAY;
    }

    public double peakOverMean() {
      return peakPerSecond() / meanPerSecond();
    }
  }

  /** Simulates a fleet whose nodes all restarted at random times within {@code restartedWithin}. */
  public static Load of(int nodes, Duration restartedWithin, Duration spread, long seed) {
    var random = new Random(seed);
    var minutes = new long[DAY / MINUTE];
    for (var node = 0; node < nodes; node++) {
      var start = random.nextDouble() * restartedWithin.toSeconds();
      var added = random.nextDouble() * spread.toSeconds();
      // From the second report on, a node reports at the same time each day.
      var ofDay = (start + HOUR + added) % DAY;
      minutes[(int) (ofDay / MINUTE)]++;
    }
    return new Load(LongStream.of(minutes).boxed().toList());
  }
}
