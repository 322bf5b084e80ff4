package dev.usagetelemetry.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.schedule.CycleOutcome.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CycleOutcomeTest {

  @ParameterizedTest
  @CsvSource({
    "SENT, sent",
    "FAILED, failed",
    "ABANDONED, abandoned",
    "STOPPED, not sent: the server stopped",
    "NOT_SHOWN, not sent: it could not be shown",
    "OPTED_OUT, not sent: opted out",
    "NOT_OPTED_IN, not sent: not opted in",
    "OVER, not sent: the collection is over",
    "FORBIDDEN, not sent: forbidden by policy",
    "NO_ENDPOINT, not sent: no endpoint"
  })
  void has_the_token_of_released_ledgers_whatever_the_reason_says(Kind kind, String stored) {
    assertThat(new CycleOutcome(kind)).hasToString(stored);
    assertThat(CycleOutcome.kindOf(stored)).contains(kind);
    assertThat(CycleOutcome.kindOf(new CycleOutcome(kind, "sent, in other words", true).toString()))
        .contains(kind);
  }

  @Test
  void an_unknown_token_has_no_kind() {
    assertThat(CycleOutcome.kindOf("not sent: for a new reason")).isEmpty();
  }
}
