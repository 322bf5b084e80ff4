package dev.usagetelemetry.collector.fleet;

/**
 * Stateless pseudo-random values that depend only on a seed and a key ({@code about}), so that the
 * days of a synthetic fleet can be generated in any order.
 */
final class SeededRandom {

  private static final long GOLDEN = 0x9E3779B97F4A7C15L;
  private static final double UNIT = 0x1.0p-53;

  private SeededRandom() {}

  /** Returns 64 pseudo-random bits from the SplitMix64 mixing function. */
  static long bits(long seed, long about) {
    var mixed = seed + (about + 1) * GOLDEN;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /** Returns a uniformly distributed number from 0 (inclusive) to 1 (exclusive). */
  static double of(long seed, long about) {
    return (bits(seed, about) >>> 11) * UNIT;
  }

  /** Returns a uniformly distributed integer from 0 (inclusive) to {@code bound} (exclusive). */
  static int below(int bound, long seed, long about) {
    return (int) (of(seed, about) * bound);
  }

  /** Returns an exponentially distributed waiting time with the given mean. */
  static double wait(double mean, long seed, long about) {
    return -Math.log(1 - of(seed, about)) * mean;
  }
}
