package dev.usagetelemetry.collector.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that processes with one data folder do not share temporary files. */
class ScratchTest {

  @TempDir Path folder;

  @Test
  void eachProcessHasItsOwnFolder() throws IOException {
    var first = DataFolder.in(folder);
    var spilled = Files.writeString(first.scratch().resolve("duckdb_temp_storage.tmp"), "mine");
    var second = DataFolder.in(folder);
    assertThat(second.scratch()).isNotEqualTo(first.scratch()).isDirectory();
    assertThat(spilled).as("another process started").hasContent("mine");
  }

  @Test
  void aFolderWhoseProcessIsGoneIsRemoved() throws IOException {
    var left = Files.createDirectories(folder.resolve(".scratch/process-1"));
    Files.writeString(left.resolve("lock"), "");
    Files.writeString(left.resolve("duckdb_temp_storage.tmp"), "left by kill -9");
    assertThat(DataFolder.in(folder).scratch()).isDirectory();
    assertThat(left).doesNotExist();
  }

  /** A lock that is a folder fails for every user, like the folder of another user. */
  @Test
  void aFolderThatCannotBeRemovedStays() throws IOException {
    var left = Files.createDirectories(folder.resolve(".scratch/process-1/lock"));
    assertThat(DataFolder.in(folder).scratch()).isDirectory();
    assertThat(left).exists();
  }
}
