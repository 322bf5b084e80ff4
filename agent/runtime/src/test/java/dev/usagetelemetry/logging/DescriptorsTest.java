package dev.usagetelemetry.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests which file descriptors count as read by somebody. Each replaces that of standard error. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "/proc")
class DescriptorsTest {

  private final Path file;

  DescriptorsTest(@TempDir Path folder) throws IOException {
    this.file = Files.createFile(folder.toRealPath().resolve("server.err"));
  }

  @Test
  void a_file_counts_as_read_until_it_is_deleted() throws IOException {
    var open = new FileOutputStream(file.toFile());
    try (open) {
      var descriptor = descriptorOf(file);
      assertThat(Descriptors.hasReader(descriptor)).isTrue();

      Files.delete(file);
      assertThat(Descriptors.hasReader(descriptor)).isFalse();
    }
  }

  @Test
  void a_read_only_descriptor_is_not_standard_error() throws IOException {
    var open = new FileInputStream(file.toFile());
    try (open) {
      assertThat(Descriptors.hasReader(descriptorOf(file))).isFalse();
    }
  }

  @Test
  void a_log_file_of_the_jvm_is_not_standard_error() throws Exception {
    jvmLog("what=gc");
    try {
      assertThat(Descriptors.hasReader(descriptorOf(file))).isFalse();
    } finally {
      jvmLog("what=gc=off");
    }
  }

  private void jvmLog(String what) throws JMException {
    ManagementFactory.getPlatformMBeanServer()
        .invoke(
            new ObjectName("com.sun.management:type=DiagnosticCommand"),
            "vmLog",
            new Object[] {new String[] {"output=" + file, what}},
            new String[] {String[].class.getName()});
  }

  private static int descriptorOf(Path file) throws IOException {
    try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (var descriptor : descriptors) {
        if (Files.exists(descriptor) && Files.readSymbolicLink(descriptor).equals(file)) {
          return Integer.parseInt(descriptor.getFileName().toString());
        }
      }
    }
    throw new IOException("not open: " + file);
  }
}
