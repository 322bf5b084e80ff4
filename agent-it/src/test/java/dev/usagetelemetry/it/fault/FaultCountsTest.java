package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.fault.FaultCounts.Row;
import java.util.List;
import org.junit.jupiter.api.Test;

class FaultCountsTest {

  @Test
  void a_run_changes_only_the_rows_of_its_families_and_the_sum() {
    var documented =
        FaultCounts.parse(
            """
            | what goes wrong | for example | tried | passed |
            |---|---|---|---|
            | TLS | old certificates | 28 | 28 |
            | Time | wrong clocks | 16 | 15 |
            | **all** |  | 44 | 43 |
            """);
    var run = new FaultCounts(List.of(new Row("TLS", "old certificates", 29, 27)));

    assertThat(documented.updatedBy(run).markdown())
        .endsWith(
            """
            | TLS | old certificates | 29 | 27 |
            | Time | wrong clocks | 16 | 15 |
            | **all** |  | 45 | 42 |
            """);
  }

  @Test
  void only_the_verdict_says_that_a_fault_has_passed() {
    assertThat(Verdicts.isPassed("TIME\ta slow clock\tpassed\t1.0 s\tsent")).isTrue();
    assertThat(Verdicts.isPassed("TIME\ta slow clock\tFAILED\t1.0 s\tpassed its limit")).isFalse();
  }
}
