package dev.usagetelemetry.attach;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AnswerFileTest {

  @TempDir Path folder;

  @Test
  void writes_the_answer_only_if_the_file_is_empty() throws Exception {
    var file = Files.createTempFile(folder, "usage-telemetry-answer", ".json");
    AnswerFile.write(file.toString(), "{}");
    assertThat(file).hasContent("{}");

    AnswerFile.write(file.toString(), "something else");
    assertThat(file).hasContent("{}");
  }

  @Test
  void neither_creates_a_file_nor_writes_to_an_unrelated_one() throws Exception {
    var missing = folder.resolve("usage-telemetry-answer1.json");
    AnswerFile.write(missing.toString(), "{}");
    assertThat(missing).doesNotExist();

    var other = Files.createFile(folder.resolve("passwords"));
    AnswerFile.write(other.toString(), "{}");
    assertThat(other).isEmptyFile();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links")
  void does_not_follow_a_link() throws Exception {
    var target = Files.createFile(folder.resolve("target"));
    var link = folder.resolve("usage-telemetry-answer1.json");
    Files.createSymbolicLink(link, target);
    AnswerFile.write(link.toString(), "{}");
    assertThat(target).isEmptyFile();
  }
}
