package dev.usagetelemetry.collector.fleet;

/** Random values that depend only on what they are for, so that days can be made in any order. */
final class Chance {

  private static final long GOLDEN = 0x9E3779B97F4A7C15L;
  private static final double UNIT = 0x1.0p-53;

  private Chance() {}

  /** 64 random bits. */
  static long bits(long seed, long about) {
    var mixed = seed + (about + 1) * GOLDEN;
    mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }

  /** A number from 0 to 1. */
  static double of(long seed, long about) {
    return (bits(seed, about) >>> 11) * UNIT;
  }

  /** A whole number from 0 to below the bound. */
  static int below(int bound, long seed, long about) {
    return (int) (of(seed, about) * bound);
  }

  /** How long to wait for something that happens by chance once in {@code mean}. */
  static double wait(double mean, long seed, long about) {
    return -Math.log(1 - of(seed, about)) * mean;
  }
}
