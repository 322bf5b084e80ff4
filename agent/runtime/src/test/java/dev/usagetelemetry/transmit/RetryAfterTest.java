package dev.usagetelemetry.transmit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RetryAfterTest {

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "120, 120",
    "'Thu, 01 Jan 2026 00:00:30 GMT', 30",
    "'Wed, 31 Dec 2025 23:00:00 GMT', 0",
    "'Thursday, 01-Jan-26 00:00:30 GMT', 30",
    "'Thu Jan  1 00:00:30 2026', 30",
    "'Sat Jan 10 00:00:00 2026', 777600",
    "'Fri, 01 Jan 2027 00:00:00 GMT', 31536000",
    "'Sunday, 06-Nov-94 08:49:37 GMT', 0"
  })
  void accepts_seconds_or_a_date(String value, long seconds) {
    assertThat(RetryAfter.seconds(value, Sending.CLOCK)).hasValue(seconds);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "soon", "-5", "99999999999999999999", "1.5", "Thu, 01 Jan"})
  void ignores_other_values(String value) {
    assertThat(RetryAfter.seconds(value, Sending.CLOCK)).isEqualTo(OptionalLong.empty());
  }

  @Test
  void adds_random_jitter() {
    for (var seed = 0; seed < 100; seed++) {
      var random = new SplittableRandom(seed);
      assertThat(RetryAfter.addJitter(0, random)).isBetween(0L, 30L);
      assertThat(RetryAfter.addJitter(600, random)).isBetween(600L, 750L);
      assertThat(RetryAfter.addJitter(Long.MAX_VALUE, random)).isEqualTo(Long.MAX_VALUE);
    }
  }
}
