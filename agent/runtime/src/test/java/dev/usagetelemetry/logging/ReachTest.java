package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReachTest {

  @ParameterizedTest
  @CsvSource({
    "CONSOLE, CONSOLE, CONSOLE",
    "LOG, LOG, LOG",
    "CONSOLE, LOG, LOG_AND_UNKNOWN",
    "CONSOLE, NOBODY, UNKNOWN",
    "LOG, UNKNOWN, UNKNOWN",
    "NOBODY, NOBODY, NOBODY"
  })
  void of_two_wrapped_loggers_only_what_both_do_is_certain(Reach one, Reach other, Reach known) {
    assertThat(one.either(other)).isEqualTo(known);
    assertThat(other.either(one)).isEqualTo(known);
  }
}
