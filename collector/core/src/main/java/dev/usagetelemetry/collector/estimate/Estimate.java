package dev.usagetelemetry.collector.estimate;

/**
 * How many installations there are. The two numbers differ if messages cannot tell: a restarted
 * server looks like a new one, or the size of a cluster is rounded.
 */
public record Estimate(long atLeast, long atMost) {

  /** A range within a hundredth is one number, since no estimate is better than that. */
  public static Estimate of(double atLeast, double atMost) {
    var upper = whole(Math.max(atLeast, atMost));
    var lower = Math.max(whole(atLeast), Math.min(1, upper));
    return new Estimate(lower, (upper - lower) * 100 < lower ? lower : upper);
  }

  /** Whether the two numbers differ. */
  public boolean isRange() {
    return atLeast != atMost;
  }

  /** A part of a cluster is an installation too, if there is no more of it. */
  private static long whole(double installations) {
    return installations > 0 ? Math.max(1, Math.round(installations)) : 0;
  }
}
