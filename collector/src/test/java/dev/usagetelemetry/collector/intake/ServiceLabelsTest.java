package dev.usagetelemetry.collector.intake;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.HandTurnedClock;
import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.duckdb.Rows;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.store.DayFiles;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Tag("full")
class ServiceLabelsTest {
  @Test
  void a_retry_arrives_at_another_time_and_still_counts_once(@TempDir Path folder)
      throws Exception {
    var clock = new HandTurnedClock("2026-11-27T00:00:00Z");
    var day = LocalDate.parse("2026-11-27");
    var metrics = new SimpleMeterRegistry();
    var reader =
        new MessageReader(
            BUILT_IN, new UnknownFields(metrics), new ServiceLabels(true, metrics, clock));
    try (var store = DayFiles.withoutExpiry(DataFolder.in(folder), BUILT_IN)) {
      for (var hours : List.of(1, 2, 2)) {
        var message = (ObjectNode) JsonMapper.shared().readTree(BadInputs.GOOD);
        message
            .put("uptime", "0" + hours + ":00:00.0000001")
            .put("countedFor", "01:00:00.0000001")
            .putObject("transactions")
            .put("Commit", 5);
        clock.turn(Duration.ofMinutes(1));
        store.store(
            day, List.of(reader.read("kafka", "", "events", new Delivery("", null, message))));
      }
      store.begin(day.plusDays(1));
    }

    try (var connection = DuckDb.inMemory(folder)) {
      assertThat(
              Rows.of(
                  connection,
                  "SELECT _service, _arrived, \"transactions.Commit\" FROM "
                      + DuckDb.quoteLiteral(folder.resolve("kafka/" + day + ".parquet"))))
          .containsExactly(List.of("events", 180L, 10L));
    }
  }
}
