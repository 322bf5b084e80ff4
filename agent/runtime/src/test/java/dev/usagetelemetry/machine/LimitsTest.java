package dev.usagetelemetry.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LimitsTest {

  static List<Limits.Source> failingSources() {
    return List.of(
        () -> {
          throw new IOException();
        },
        () -> {
          throw new NullPointerException(); // Java 17.0.3, without a controller for memory
        },
        () -> {
          throw new InternalError();
        },
        () -> {
          throw new NoClassDefFoundError();
        });
  }

  @ParameterizedTest
  @MethodSource("failingSources")
  void a_source_that_fails_leaves_the_answer_to_the_others(Limits.Source failing) {
    assertThat(Limits.smallest(() -> 8, failing, () -> 4)).isEqualTo(4);
    assertThat(Limits.smallest(failing)).isZero();
  }

  @Test
  void a_source_without_an_answer_is_no_limit() {
    assertThat(Limits.smallest(() -> -1, () -> 0, () -> 6, () -> Oshi.NO_LIMIT)).isEqualTo(6);
    assertThat(Limits.smallest(() -> Oshi.NO_LIMIT)).isZero();
  }
}
