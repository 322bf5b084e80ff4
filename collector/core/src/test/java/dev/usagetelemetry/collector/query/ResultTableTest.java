package dev.usagetelemetry.collector.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the result of a query is printed. */
class ResultTableTest {

  @Test
  void a_row_for_each_node_of_a_large_fleet_is_printed_within_seconds() {
    var table =
        new ResultTable(
            List.of("product", "cores"),
            Collections.nCopies(200_000, List.<Object>of("kafka", 8)),
            List.of());

    var text = assertTimeoutPreemptively(Duration.ofSeconds(30), table::text);

    assertThat(text.lines().limit(2)).containsExactly("product  cores", "kafka        8");
    assertThat(text.lines().count()).isEqualTo(200_001);
  }
}
