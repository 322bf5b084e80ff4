package dev.usagetelemetry.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnJarTest {

  /** A real JVM reads the variable, and prints the property that it has found there. */
  @ParameterizedTest
  @ValueSource(
      strings = {"/opt/plain", "/opt/my dir", "/opt/O'Neil", "/opt/5\" disk", "/a 'b' \"c\" d"})
  void a_jvm_reads_any_path_in_java_tool_options(String path) throws Exception {
    var builder =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XshowSettings:properties",
                "-version")
            .redirectErrorStream(true);
    builder
        .environment()
        .put("JAVA_TOOL_OPTIONS", "-Dfirst=1 " + OwnJar.inVariable("-Dthe.path=" + path));
    var java = builder.start();
    var printed = new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(java.waitFor(1, TimeUnit.MINUTES)).isTrue();
    assertThat(printed.lines().map(String::strip)).contains("the.path = " + path);
  }
}
