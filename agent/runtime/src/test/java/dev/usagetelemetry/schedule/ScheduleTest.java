package dev.usagetelemetry.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {

  private static final Schedule DAILY =
      new Schedule(Duration.ofHours(1), Duration.ofHours(24), Duration.ZERO);

  @ParameterizedTest
  @CsvSource({
    "PT0S, PT1H",
    "PT59M59.999999999S, PT1H",
    "PT1H, PT25H",
    "PT1H0.000000001S, PT25H",
    "PT24H59M, PT25H",
    "PT25H, PT49H",
    "PT25H9M, PT49H",
    "P7D, P7DT1H",
    "P3650D, P3650DT1H"
  })
  void finds_the_first_due_time_after_now(Duration now, Duration next) {
    assertThat(DAILY.nextAfter(now.toNanos())).isEqualTo(next.toNanos());
  }

  @Test
  void by_default_the_first_message_comes_after_an_hour_and_then_one_every_24_hours() {
    assertThat(new Schedule(Schedule.FIRST, Schedule.INTERVAL, Duration.ZERO)).isEqualTo(DAILY);
  }

  @Test
  void shifts_all_messages_except_the_first() {
    var shifted = new Schedule(Duration.ofHours(1), Duration.ofHours(24), Duration.ofHours(30));

    assertThat(shifted.nextAfter(0)).isEqualTo(Duration.ofHours(1).toNanos());
    assertThat(shifted.nextAfter(Duration.ofHours(1).toNanos()))
        .isEqualTo(Duration.ofHours(1 + 30 + 24).toNanos());
    assertThat(shifted.nextAfter(Duration.ofHours(1 + 30 + 24).toNanos()))
        .isEqualTo(Duration.ofHours(1 + 30 + 24 + 24).toNanos());
  }

  @Test
  void rejects_a_zero_interval_and_a_negative_delay() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Schedule(Duration.ofHours(1), Duration.ZERO, Duration.ZERO));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Schedule(Duration.ofHours(-1), Duration.ofHours(1), Duration.ZERO));
  }

  @ParameterizedTest
  @CsvSource({
    "PT1H, PT1H, PT2H",
    "PT5H, PT0S, PT1H",
    "PT10S, PT10S, PT20S",
    "PT10S, PT4M, PT5M",
    "PT10S, PT9H, PT10H"
  })
  void looks_for_deprecated_features_every_hour_and_sooner_at_the_beginning_of_a_trial(
      Duration first, Duration last, Duration next) {
    var looks = new Schedule(first, Schedule.INTERVAL, Duration.ZERO);

    assertThat(looks.nextDeprecationCheckAfter(last.toNanos())).isEqualTo(next.toNanos());
  }
}
