package dev.usagetelemetry.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Counts the classes that the JVM loads to read the settings when nothing is set. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "counts the JDK's classes for Linux")
class SettingsCostTest {

  /** Reads the settings only if it has an argument, to compare both cases. */
  static final class Program {
    private Program() {}

    public static void main(String[] args) throws BadSetting {
      if (args.length > 0) {
        Settings.read(null, ProcessValues.ofThisProcess(), Map.of());
      }
    }
  }

  @Test
  void loads_few_classes_and_none_that_a_server_must_load_first() throws Exception {
    Set<String> added = loadedClasses("read");
    added.removeAll(loadedClasses());

    // How many classes the JDK needs for one call depends on its version and on the locale.
    assertThat(added).filteredOn(name -> name.startsWith("dev.")).hasSizeBetween(1, 12);
    assertThat(added)
        .noneMatch(name ->
            name.startsWith("java.nio.file.")
                || name.startsWith("java.util.logging.")
                || name.startsWith("java.util.regex.")
                || name.startsWith("java.util.stream.")
                || name.startsWith("java.text.")
                || name.startsWith("java.time.")
                || name.startsWith("java.lang.invoke.")
                || name.startsWith("javax.management.")
                || name.startsWith("java.net.")
                || name.startsWith("java.security.")
                || name.equals("java.util.UUID"));
  }

  private static Set<String> loadedClasses(String... arguments) throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Stream<String> command =
        Stream.concat(
            Stream.of(
                java,
                "-Xlog:class+load:stdout:none",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName()),
            Stream.of(arguments));
    Process process = new ProcessBuilder(command.toList()).redirectErrorStream(true).start();
    Set<String> classes = new HashSet<>();
    try (var lines = process.inputReader(StandardCharsets.UTF_8)) {
      lines.lines().map(line -> line.split(" ", 2)[0]).forEach(classes::add);
    } catch (UncheckedIOException e) {
      throw new IOException(e);
    }
    assertThat(process.waitFor()).isZero();
    return classes;
  }
}
