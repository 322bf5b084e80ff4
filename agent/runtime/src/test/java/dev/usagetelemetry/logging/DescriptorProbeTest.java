package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DescriptorProbeTest {

  @TempDir Path folder;

  @Test
  void finds_the_length_of_a_file_and_leaves_the_file_as_it_was() throws IOException {
    var path = folder.resolve("server.log");
    try (var log = new FileOutputStream(path.toFile())) {
      log.write(new byte[] {'a', 'b'});
      assertThat(DescriptorProbe.of(log.getFD()))
          .isEqualTo(new DescriptorProbe(true, OptionalLong.of(2)));
      log.write('c');
    }
    assertThat(path).hasContent("abc");
  }

  @Test
  void an_interrupt_gives_no_answer_and_leaves_the_servers_descriptor_open() throws IOException {
    var path = folder.resolve("server.log");
    try (var log = new FileOutputStream(path.toFile())) {
      Thread.currentThread().interrupt();
      try {
        assertThatThrownBy(() -> DescriptorProbe.of(log.getFD()))
            .isInstanceOf(InterruptedIOException.class);
      } finally {
        Thread.interrupted();
      }
      log.write('a');
    }
    assertThat(path).hasContent("a");
  }
}
