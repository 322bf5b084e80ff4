package dev.usagetelemetry.collector.suppression;

/** Makes headcounts for tests. */
public final class Headcounts {

  private Headcounts() {}

  /** Returns the headcount of servers that each run alone. */
  public static Headcount servers(long count) {
    return new Headcount(count, (double) count, (double) count);
  }
}
