package dev.usagetelemetry.collector.fleet;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/**
 * Simulates when the nodes of a fleet report after all have restarted within some minutes: first an
 * hour later, then every 24 hours. {@code spread} delays each node once, before its second report.
 */
public final class Simulation {

  private static final int MINUTE = 60;
  private static final int HOUR = 60 * MINUTE;
  private static final int DAY = 24 * HOUR;

  private Simulation() {}

  /**
   * The load at a collector.
   *
   * @param minutes requests in each minute of the third day, when all delays are over
   */
  public record Load(List<Long> minutes) {

    /** Requests in the busiest second of the busiest minute, on average. */
    public double peakASecond() {
      return minutes.stream().mapToLong(Long::longValue).max().orElse(0) / (double) MINUTE;
    }

    /** Requests a second, over the day. */
    public double meanASecond() {
      return minutes.stream().mapToLong(Long::longValue).sum() / (double) DAY;
    }

    /** How many times the mean the peak is. */
    public double peakOverMean() {
      return peakASecond() / meanASecond();
    }
  }

  /** A fleet that restarted within this time. */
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
