package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the way for systems without {@code /proc}, which works on any system. */
class NullDeviceTest {

  @BeforeAll
  static void openStreams() {
    LoggingFramework.openStreams();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void the_null_device_is_never_ruled_out_whatever_was_written(boolean append) throws IOException {
    try (var device = new FileOutputStream(Redirect.DISCARD.file(), append)) {
      device.write(new byte[100]);
      assertThat(NullDevice.isRuledOut(device.getFD())).isFalse();
    }
  }

  @Test
  void a_file_is_something_else_once_it_has_content(@TempDir Path folder) throws IOException {
    var path = folder.resolve("server.log");
    try (var file = new FileOutputStream(path.toFile())) {
      file.write('a');
      assertThat(NullDevice.isRuledOut(file.getFD())).isTrue();
      file.write('b');
    }
    assertThat(path).as("asking moves nothing").hasContent("ab");
  }
}
