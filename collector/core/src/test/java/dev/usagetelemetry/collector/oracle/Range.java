package dev.usagetelemetry.collector.oracle;

/**
 * A true number, and what the messages of its world could make of it.
 *
 * @param least without those whom the messages cannot follow
 * @param most with each of them as often as they may seem to be there
 */
record Range(double least, double truth, double most) {

  static final Range NONE = exactly(0);

  static Range exactly(double truth) {
    return new Range(truth, truth, truth);
  }

  /** Allows for a stated error. Somebody never becomes nobody. */
  Range widened(double error) {
    return new Range(Math.max(Math.min(1, least), least - error), truth, most + error);
  }

  Range plus(Range other) {
    return new Range(least + other.least, truth + other.truth, most + other.most);
  }
}
