package dev.usagetelemetry.collector.estimate;

/**
 * How many installations there are. The two numbers differ if a restarted server cannot be told
 * from a new one.
 */
public record Estimate(long atLeast, long atMost) {

  static Estimate of(double atLeast, double atMost) {
    return new Estimate(whole(atLeast), whole(Math.max(atLeast, atMost)));
  }

  /** A part of a cluster is an installation too, if there is no more of it. */
  private static long whole(double installations) {
    return installations > 0 ? Math.max(1, Math.round(installations)) : 0;
  }
}
