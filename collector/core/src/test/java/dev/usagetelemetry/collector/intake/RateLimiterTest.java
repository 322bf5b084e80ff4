package dev.usagetelemetry.collector.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.HandTurnedClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the limit of messages per address and minute. */
class RateLimiterTest {

  private final HandTurnedClock clock = new HandTurnedClock("2026-11-27T23:59:00Z");

  @Test
  void eachAddressHasItsOwnBudget() {
    var budget = new RateLimiter(2, clock);
    assertThat(budget.allows("192.0.2.1")).isTrue();
    assertThat(budget.allows("192.0.2.1")).isTrue();
    assertThat(budget.allows("192.0.2.1")).isFalse();
    assertThat(budget.allows("192.0.2.2")).isTrue();
  }

  @Test
  void renewsTheBudgetEachMinuteEvenAtMidnight() {
    var budget = new RateLimiter(1, clock);
    assertThat(budget.allows("192.0.2.1")).isTrue();
    assertThat(budget.allows("192.0.2.1")).isFalse();
    clock.turn(Duration.ofMinutes(1));
    assertThat(budget.allows("192.0.2.1")).isTrue();
    assertThat(budget.allows("192.0.2.1")).isFalse();
  }

  @Test
  void aFloodOfAddressesDoesNotLockOutAnAddressThatIsAlreadyCounted() {
    var budget = new RateLimiter(2, clock);
    assertThat(budget.allows("192.0.2.1")).isTrue();
    for (var host = 0; host < 200_010; host++) {
      budget.count("2001:db8::%x:%x".formatted(host >> 16, host & 0xffff));
    }
    assertThat(budget.allows("192.0.2.2")).isFalse();
    assertThat(budget.allows("192.0.2.1")).isTrue();
  }

  @Test
  void aBudgetOfZeroIsUnlimited() {
    var budget = new RateLimiter(0, clock);
    for (var i = 0; i < 10_000; i++) {
      assertThat(budget.allows("192.0.2.1")).isTrue();
    }
  }
}
