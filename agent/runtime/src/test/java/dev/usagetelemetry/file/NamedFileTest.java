package dev.usagetelemetry.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.usagetelemetry.Wait;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs in a separate thread, so that a test that waits for a pipe fails instead of hanging. */
@Timeout(value = Wait.TIMEOUT_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NamedFileTest {

  private static final int BOUND = 2048;

  @TempDir Path folder;

  @Test
  void reads_utf_8_and_skips_a_byte_order_mark() throws Exception {
    assertThat(text(file("Żółć"))).isEqualTo("Żółć");
    assertThat(text(file("\uFEFFmode=off"))).isEqualTo("mode=off");
    assertThat(text(file(""))).isEmpty();
  }

  @Test
  void rejects_text_that_is_not_utf_8() throws Exception {
    var latin = Files.write(folder.resolve("latin"), "company=Müller".getBytes(ISO_8859_1));
    assertRefused(latin, "is not UTF-8 text");
  }

  @Test
  void rejects_a_file_over_the_size_limit() throws Exception {
    assertThat(text(file("x".repeat(BOUND)))).hasSize(BOUND);
    assertRefused(file("x".repeat(BOUND + 1)), "is larger than 2 KiB");
  }

  @Test
  void rejects_a_huge_file_but_can_read_its_beginning() throws Exception {
    var huge = folder.resolve("huge");
    try (var sparse = new RandomAccessFile(huge.toFile(), "rw")) {
      sparse.setLength(300L * 1024 * 1024);
    }
    assertRefused(huge, "is larger than 2 KiB");
    assertThat(NamedFile.firstBytes(huge.toFile(), 4)).hasSize(4);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "mkfifo")
  void rejects_a_named_pipe_without_waiting_for_it() throws Exception {
    var pipe = folder.resolve("pipe");
    var made = new ProcessBuilder("mkfifo", pipe.toString()).start();
    assertThat(made.waitFor(Wait.TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
    assertThat(made.exitValue()).isZero();
    assertRefused(pipe, "is not a regular file");
    assertRefused(Files.createSymbolicLink(folder.resolve("link"), pipe), "is not a regular file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/dev/zero", "/dev/null", "/dev/tty", "/proc/self/fd/0"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "/dev")
  void rejects_a_device(String device) {
    assertThatExceptionOfType(UnusableFile.class)
        .isThrownBy(() -> NamedFile.text(Path.of(device).toFile(), BOUND));
  }

  @Test
  @Tag("full")
  void does_not_open_a_proc_file_that_blocks() throws Exception {
    assertThat(NamedFile.bytes(Path.of("/proc/kmsg").toFile(), BOUND)).isEmpty();
  }

  @Test
  void rejects_a_folder() {
    assertRefused(folder, "is a folder");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links")
  void distinguishes_a_missing_file_from_a_broken_link() throws Exception {
    var gone = folder.resolve("gone");
    assertRefused(gone, "does not exist");
    assertRefused(
        Files.createSymbolicLink(folder.resolve("link"), gone),
        "is a broken link or one that this user cannot follow,"
            + " or is below such a link or a file");
  }

  @Test
  void fully_reads_or_rejects_a_file_that_is_being_written() throws Exception {
    var growing = file("x");
    var writer =
        new Thread(() -> {
          var end = System.nanoTime() + Duration.ofMillis(500).toNanos();
          try (var out = new RandomAccessFile(growing.toFile(), "rw")) {
            for (var length = 0; System.nanoTime() < end; length = (length + 1) % BOUND) {
              out.setLength(length);
            }
          } catch (IOException unwritable) {
            throw new AssertionError(unwritable);
          }
        });
    writer.start();
    while (writer.isAlive()) {
      try {
        assertThat(NamedFile.bytes(growing.toFile(), BOUND)).hasSizeLessThanOrEqualTo(BOUND);
      } catch (UnusableFile changed) {
        assertThat(changed.problem()).isEqualTo("changed while it was read");
      }
    }
  }

  private void assertRefused(Path file, String problem) {
    assertThatExceptionOfType(UnusableFile.class)
        .isThrownBy(() -> NamedFile.text(file.toFile(), BOUND))
        .withMessage(problem);
  }

  private static String text(Path file) throws UnusableFile {
    return NamedFile.text(file.toFile(), BOUND);
  }

  private Path file(String content) throws IOException {
    return Files.writeString(folder.resolve("file"), content);
  }
}
