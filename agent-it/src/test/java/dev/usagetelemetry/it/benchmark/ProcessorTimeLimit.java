package dev.usagetelemetry.it.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/**
 * Limits the processor time of a start with the agent, compared with an empty agent. Single starts
 * are noisy, so the limit fails only on evidence: if the whole 95 % interval of the ratio is above
 * the limit.
 */
public final class ProcessorTimeLimit {

  /**
   * On an idle machine, the ratios of Tomcat's starts have a standard deviation of 0.07, so this
   * many pairs give an interval of about ±0.03.
   */
  public static final int PAIRS = 21;

  /** Tomcat's usual ratio is 1.09. */
  private static final double MAX_RATIO = 1.15;

  private ProcessorTimeLimit() {}

  /**
   * Prints the mean ratio with its interval, and fails if the lower end is above the limit.
   *
   * @param ratios for each pair of starts, the processor time with the agent divided by that with
   *     an empty agent
   */
  public static void assertKept(List<Double> ratios) {
    var ratio = Ratio.of(ratios);
    System.out.println("processor time, compared with an empty agent: " + ratio);
    assertThat(ratio.low()).as("the lower end of %s", ratio).isLessThanOrEqualTo(MAX_RATIO);
  }
}
