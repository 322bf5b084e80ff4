package dev.usagetelemetry.collector.store;

import dev.usagetelemetry.collector.ExpectedWarnings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BadDaysTest {

  /** Without the right to mount, a folder in place of DuckDB's log stands in for a full disk. */
  @ParameterizedTest
  @CsvSource({"DIRECTLY, 1", "THROUGH_A_TOPIC, 2", "THROUGH_A_TOPIC, 3"})
  @ExpectedWarnings(optional = {"are older than --keep P30D", "Messages cannot be stored"})
  void a_folder_has_exactly_what_was_acknowledged(BadDays.Way way, long seed, @TempDir Path disk)
      throws Exception {
    BadDays.FullDisk obstacle =
        day -> {
          var log = DayFile.log(day);
          var aside =
              Files.exists(log)
                  ? Optional.of(Files.move(log, disk.resolve("log")))
                  : Optional.<Path>empty();
          var inside = Files.createFile(Files.createDirectory(log).resolve("file"));
          return () -> {
            Files.delete(inside);
            Files.delete(log);
            if (aside.isPresent()) {
              Files.move(aside.get(), log);
            }
          };
        };
    try (var story = new BadDays(disk, way, obstacle, seed)) {
      story.play(1);
    }
  }
}
