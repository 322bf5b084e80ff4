package dev.usagetelemetry.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Unix permissions")
class FileWritersTest {

  @TempDir Path root;

  @ParameterizedTest
  @CsvSource({"755, 644, false", "775, 664, false", "755, 666, true", "777, 644, true"})
  void anybody_could_have_written_what_all_may_change_or_replace(
      String ofFolder, String ofFile, boolean isOpen) throws IOException {
    assertThat(FileWriters.isWritableByAnybody(file(ofFolder, ofFile).toFile())).isEqualTo(isOpen);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "only /proc tells the agent its own user")
  void nobody_else_can_replace_the_users_own_file_in_a_sticky_folder() throws IOException {
    assertThat(FileWriters.isWritableByAnybody(file("1777", "644").toFile())).isFalse();
  }

  @Test
  void a_link_is_as_open_as_the_folder_that_it_leads_into() throws IOException {
    var link = Files.createSymbolicLink(root.resolve("link"), file("777", "644"));
    assertThat(FileWriters.isWritableByAnybody(link.toFile())).isTrue();
  }

  @Test
  void a_file_that_is_gone_may_have_been_anybodys() {
    assertThat(FileWriters.isWritableByAnybody(root.resolve("gone").toFile())).isTrue();
  }

  private Path file(String ofFolder, String ofFile) throws IOException {
    var folder = Files.createDirectory(root.resolve("etc"));
    var file = Files.createFile(folder.resolve("policy"));
    Files.setAttribute(folder, "unix:mode", Integer.parseInt(ofFolder, 8));
    return Files.setAttribute(file, "unix:mode", Integer.parseInt(ofFile, 8));
  }
}
