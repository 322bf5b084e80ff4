package dev.usagetelemetry.collector.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.HandTurnedClock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Tests that a flood of losses is counted, but fills no log. */
class LossLogTest {
  @Test
  void each_product_and_reason_is_logged_once_an_hour() {
    var metrics = new SimpleMeterRegistry();
    var clock = new HandTurnedClock("2026-11-27T00:00:00Z");
    var lines = new ArrayList<String>();
    var losses = new LossLog(metrics, "lost", clock, lines::add);

    for (var minute = 0; minute < 90; minute++) {
      losses.count("kafka", Dropped.Reason.UNKNOWN_VALUE, () -> "a");
      losses.count("tomcat", Dropped.Reason.UNKNOWN_VALUE, () -> "b");
      clock.turn(Duration.ofMinutes(1));
    }

    assertThat(lines).map(line -> line.charAt(0)).containsExactly('a', 'b', 'a', 'b');
    assertThat(metrics.get("lost").counters()).map(Counter::count).containsExactly(90.0, 90.0);
  }
}
