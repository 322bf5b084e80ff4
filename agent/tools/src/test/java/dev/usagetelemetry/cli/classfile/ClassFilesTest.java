package dev.usagetelemetry.cli.classfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.CopyingLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassFilesTest {

  private static final int MAJOR_VERSION = 7;
  private static final int FIRST_CONSTANT_TAG = 10;

  record Queue(int length) {}

  @TempDir Path folder;

  @Test
  void reads_a_class_file_of_a_future_java() throws Exception {
    var file = CopyingLoader.classFile(Queue.class);
    file[MAJOR_VERSION] = 99;

    assertThat(read(file).fields()).containsOnlyKeys("length");
  }

  @Test
  void an_unknown_constant_is_damage_only_in_a_known_version() throws Exception {
    var file = CopyingLoader.classFile(Queue.class);
    file[FIRST_CONSTANT_TAG] = 99;
    assertThatThrownBy(() -> read(file)).hasMessageEndingWith("Queue is damaged");

    file[MAJOR_VERSION] = 99;
    assertThatThrownBy(() -> read(file)).hasMessageContaining("Queue is too new");
  }

  @Test
  void files_beyond_the_limit_of_the_heap_keep_their_contents() throws Exception {
    var contents = new FileContents(2);
    contents.add("a", new byte[] {1, 2});
    contents.add("b", new byte[] {3});
    contents.add("c", new byte[] {4, 5});
    contents.add("b", new byte[] {6});

    assertThat(contents.get("c").orElseThrow()).containsExactly(4, 5);
    assertThat(contents.get("b").orElseThrow()).containsExactly(3);
    assertThat(contents.get("a").orElseThrow()).containsExactly(1, 2);
  }

  private ClassShape read(byte[] classFile) throws IOException {
    Files.write(folder.resolve("Queue.class"), classFile);
    return ClassFiles.in(List.of(folder)).find("Queue").orElseThrow();
  }
}
