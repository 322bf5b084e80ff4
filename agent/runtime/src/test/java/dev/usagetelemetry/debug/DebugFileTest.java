package dev.usagetelemetry.debug;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.file.UnusableFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DebugFileTest {

  private final Path file;

  DebugFileTest(@TempDir Path folder) {
    this.file = folder.resolve("debug.txt");
  }

  @Test
  void records_the_stack_and_causes_without_messages() throws Exception {
    DebugFile.in(file.toFile())
        .note("reading gossip", new IllegalStateException("alice", new IOException("/home/alice")));

    assertThat(Files.readString(file))
        .contains(" reading gossip [")
        .contains("java.lang.IllegalStateException\n    at dev.usagetelemetry.debug.DebugFileTest.")
        .contains("caused by java.io.IOException\n")
        .doesNotContain("alice");
  }

  @Test
  void appends_entries_up_to_one_mebibyte() throws Exception {
    var debug = DebugFile.in(file.toFile());
    for (var i = 0; i < 3000; i++) {
      debug.note("signal", new StackOverflowError());
    }

    assertThat(Files.readAllLines(file))
        .filteredOn(line -> line.contains(" signal ["))
        .hasSizeGreaterThan(2);
    assertThat(Files.size(file)).isBetween(1024L * 1024, 1024L * 1024 + 64 * 1024);
  }

  @Test
  void rejects_folders_devices_and_missing_parents() {
    for (var bad :
        new File[] {new File("/"), new File("/dev/null"), file.resolve("no/such").toFile()}) {
      assertThatThrownBy(() -> DebugFile.in(bad)).isInstanceOf(UnusableFile.class);
    }
  }

  @Test
  void does_not_write_to_a_file_that_is_not_a_debug_log() throws Exception {
    var debug = DebugFile.in(file.toFile());
    Files.writeString(file, "2026-11-25T18:00:00.123Z INFO started [main]\n");

    debug.note("signal", new StackOverflowError());

    assertThat(file).hasContent("2026-11-25T18:00:00.123Z INFO started [main]");
    assertThatThrownBy(() -> DebugFile.in(file.toFile())).hasMessage("is not a debug log");
  }

  @Test
  void continues_its_file_after_a_restart() throws Exception {
    DebugFile.in(file.toFile()).note("one", new StackOverflowError());
    DebugFile.in(file.toFile()).note("two", new StackOverflowError());

    assertThat(Files.readString(file)).contains(" one [", " two [").containsOnlyOnce("hidden");
  }

  @Test
  void does_not_fail_if_the_file_cannot_be_written() throws Exception {
    var debug = DebugFile.in(file.toFile());
    Files.createDirectory(file);

    debug.note("signal", new StackOverflowError());

    assertThat(file).isEmptyDirectory();
  }
}
