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
  void a_ratio_is_published_only_once_enough_pairs_have_narrowed_it() {
    assertThat(Ratio.of(List.of(0.91, 0.91)).published()).isEqualTo("not resolved");
    assertThat(Ratio.of(noisy(1.05, 20)).published()).isEqualTo("not resolved");
    assertThat(Ratio.of(noisy(1.05, 200)).published())
        .matches("×1.0\\d \\(1.0\\d to 1.0\\d\\), 200 pairs");
  }

  /** As two equal starts of a server differ. */
  private List<Double> noisy(double ratio, int pairs) {
    return Stream.generate(() -> ratio * Math.exp(0.12 * random.nextGaussian()))
        .limit(pairs)
        .toList();
  }
}
