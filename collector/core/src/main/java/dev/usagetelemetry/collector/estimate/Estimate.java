package dev.usagetelemetry.collector.estimate;

/**
 * A number of installations, as a range. The bounds differ if the messages do not reveal enough: a
 * restarted server may look like a new one, or the size of a cluster may be rounded.
 */
public record Estimate(long atLeast, long atMost) {

  /**
   * Rounds both bounds, to at least 1 if there is any installation. If they are then less than 1%
   * apart, both become the lower bound, because no estimate is more exact than that.
   */
  public static Estimate of(double atLeast, double atMost) {
    var upper = whole(Math.max(atLeast, atMost));
    var lower = Math.max(whole(atLeast), Math.min(1, upper));
    return new Estimate(lower, (upper - lower) * 100 < lower ? lower : upper);
  }

  public boolean isRange() {
    return atLeast != atMost;
  }

  private static long whole(double installations) {
    return installations > 0 ? Math.max(1, Math.round(installations)) : 0;
  }
}
