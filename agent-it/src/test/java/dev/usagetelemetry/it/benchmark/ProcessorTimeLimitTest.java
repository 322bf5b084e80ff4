package dev.usagetelemetry.it.benchmark;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProcessorTimeLimitTest {

  @Test
  void a_mean_above_the_limit_passes_if_its_interval_reaches_below_the_limit() {
    assertThatNoException().isThrownBy(() -> ProcessorTimeLimit.assertKept(around(1.17, 1.08)));
  }

  @Test
  void the_same_mean_fails_if_the_starts_agree() {
    assertThatThrownBy(() -> ProcessorTimeLimit.assertKept(around(1.17, 1.01)))
        .hasMessageContaining("the lower end of ×1.17 (1.17 to 1.17)");
  }

  @Test
  void a_wasted_third_fails_even_with_three_times_the_noise() {
    assertThatThrownBy(() -> ProcessorTimeLimit.assertKept(around(1.33, 1.24)))
        .hasMessageContaining("the lower end of ×1.33 (1.23 to 1.44)");
  }

  /** Returns ratios that are in turn below the mean by a factor, at the mean, and above it. */
  private static List<Double> around(double mean, double factor) {
    return IntStream.range(0, ProcessorTimeLimit.PAIRS)
        .mapToObj(pair -> mean * Math.pow(factor, pair % 3 - 1))
        .toList();
  }
}
