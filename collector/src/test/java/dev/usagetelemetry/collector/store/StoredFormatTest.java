package dev.usagetelemetry.collector.store;

import static dev.usagetelemetry.collector.BuiltInProducts.BUILT_IN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.collector.duckdb.DuckDb;
import dev.usagetelemetry.collector.folder.DataFolder;
import dev.usagetelemetry.collector.intake.BadInputs;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each stored file carries the number of its format, so that a later release can migrate it. */
class StoredFormatTest {

  private static final LocalDate DAY = LocalDate.of(2026, 11, 27);

  @Test
  void an_open_day_and_a_packed_one_say_which_format_they_have(@TempDir Path folder)
      throws Exception {
    var data = DataFolder.in(folder);
    try (var day = OpenDay.open(data, DAY)) {
      day.append(List.of(new StoredMessage("kafka", new UUID(1, 2), BadInputs.GOOD)));
    }
    try (var open = DayFile.read(data.openDay(DAY), data.scratch());
        var statement = open.createStatement();
        var rows = statement.executeQuery("SELECT number FROM format")) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getInt(1)).isEqualTo(2);
    }

    new ParquetWriter(data, BUILT_IN).pack(DAY);
    try (var memory = DuckDb.inMemory(data.scratch());
        var statement = memory.createStatement();
        var rows =
            statement.executeQuery(
                "SELECT decode(value) FROM parquet_kv_metadata(%s) WHERE decode(key) = 'format'"
                    .formatted(DuckDb.quoteLiteral(data.packedDay("kafka", DAY))))) {
      assertThat(rows.next()).isTrue();
      assertThat(rows.getString(1)).isEqualTo("2");
    }
  }
}
