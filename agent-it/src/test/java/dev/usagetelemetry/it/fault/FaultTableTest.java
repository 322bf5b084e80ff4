package dev.usagetelemetry.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultTableTest {

  @TempDir Path folder;

  @Test
  void a_result_that_an_earlier_build_has_left_does_not_count() throws IOException {
    var begin = Instant.parse("2026-01-01T12:00:00Z");
    var earlier = savedAt(begin.minusSeconds(10));
    var current = savedAt(begin.plusSeconds(10));

    assertThat(FaultTable.savedSince(begin, List.of(earlier, current))).containsExactly(current);
  }

  private Path savedAt(Instant time) throws IOException {
    var row = Files.createTempFile(folder, "fault", ".tsv");
    return Files.setLastModifiedTime(row, FileTime.from(time));
  }
}
