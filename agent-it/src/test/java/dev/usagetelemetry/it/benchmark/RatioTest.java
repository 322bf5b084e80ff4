package dev.usagetelemetry.it.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RatioTest {

  private final Random random = new Random(53);

  @Test
  void the_interval_holds_the_true_ratio_in_95_of_100_runs() {
    var hits =
        IntStream.range(0, 4000)
            .mapToObj(run -> Ratio.of(noisy(1.05, 15)))
            .filter(ratio -> ratio.low() <= 1.05 && 1.05 <= ratio.high())
            .count();
    assertThat(hits).isBetween(3760L, 3840L);
  }

  @Test
  void a_ratio_is_resolved_only_once_enough_pairs_have_narrowed_it() {
    assertThat(Ratio.of(List.of(0.91, 0.91)).isResolved()).isFalse();
    assertThat(Ratio.of(noisy(1.05, 20)).isResolved()).isFalse();
    assertThat(Ratio.of(noisy(1.05, 200)).isResolved()).isTrue();
  }

  /**
   * A table of Student's distribution gives 2.262 for ten pairs, so the margin is a factor of
   * 1.686.
   */
  @Test
  void a_wide_interval_is_shown_too() {
    assertThat(Ratio.of(List.of(0.5, 2.0, 0.5, 2.0, 0.5, 2.0, 0.5, 2.0, 0.5, 2.0)))
        .hasToString("×1.00 (0.59 to 1.69), 10 pairs");
  }

  /** As two equal starts of a server differ. */
  private List<Double> noisy(double ratio, int pairs) {
    return Stream.generate(() -> ratio * Math.exp(0.12 * random.nextGaussian()))
        .limit(pairs)
        .toList();
  }
}
