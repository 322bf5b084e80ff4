package dev.usagetelemetry.collector.fleet;

/**
 * Decides whether and how often a synthetic node uses a feature. Features are used so rarely that
 * the first hour after a start often has no use.
 */
record SyntheticUse(SyntheticNode node, String feature) {

  /** The same for all features, so that no counter dwarfs a related one. */
  private static final int USES_PER_DAY = 20;

  private static final int DAY = 24 * 60 * 60;

  /**
   * Returns whether the node's installation uses the feature. All its nodes get the same result.
   */
  boolean isUsed() {
    return SeededRandom.of(node.of().seed(), feature.hashCode())
        < 0.1 + 0.7 * SeededRandom.of(feature.hashCode(), 0);
  }

  double rate() {
    return isUsed()
        ? USES_PER_DAY * (0.5 + SeededRandom.wait(1, node.seed(), feature.hashCode()))
        : 0;
  }

  /** Returns the number of uses in the time that a report covers, rounded up or down at random. */
  long count(Report report) {
    var chance =
        SeededRandom.of(
            SeededRandom.bits(node.seed(), feature.hashCode()), report.day() + report.uptime());
    return (long) (rate() * report.countedFor() / DAY + chance);
  }
}
