package dev.usagetelemetry.collector.duckdb;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FileListTest {

  @DisabledOnOs(OS.WINDOWS)
  @Test
  void a_file_below_a_folder_with_a_backslash_and_brackets_is_read(@TempDir Path folder)
      throws Exception {
    try (var connection = DuckDb.inMemory(folder)) {
      var written = folder.resolve("day.parquet");
      DuckDb.execute(connection, "COPY (SELECT 7 AS topics) TO " + DuckDb.quoteLiteral(written));
      var odd = Files.createDirectory(folder.resolve("a\\b[1]"));
      var file = Files.move(written, odd.resolve("day.parquet"));

      assertThat(Rows.of(connection, "FROM " + DuckDb.messages(List.of(file))))
          .containsExactly(List.of(7));
    }
  }
}
