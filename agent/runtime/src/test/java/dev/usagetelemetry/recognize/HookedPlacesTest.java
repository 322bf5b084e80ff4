package dev.usagetelemetry.recognize;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.Jars;
import dev.usagetelemetry.expression.OneServer;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A set in a plug-in, whose {@code until} is in a class that is not loaded yet. */
class HookedPlacesTest {

  static final class Pool {
    void connect() {}
  }

  static final class Reaper {
    void release() {}
  }

  @ParameterizedTest
  @CsvSource({
    "plugin.jar, Reaper.release, false",
    "plugin.jar, Reaper.renamed, true",
    "plugin.jar, Renamed.release, true",
    "launcher.jar, Reaper.release, false"
  })
  void a_set_only_grows_if_the_jars_lack_its_until(
      String jar, String until, boolean onlyGrows, @TempDir Path folder) throws Exception {
    Jars.write(
        folder.resolve("plugin.jar"),
        Map.of(
            fileOf(Pool.class), CopyingLoader.classFile(Pool.class),
            fileOf(Reaper.class), CopyingLoader.classFile(Reaper.class)));
    var launcher = folder.resolve("launcher.jar");
    Jars.write(
        launcher, Map.of("META-INF/MANIFEST.MF", "Class-Path: plugin.jar\n".getBytes(UTF_8)));

    try (var plugin = new URLClassLoader(new URL[] {folder.resolve(jar).toUri().toURL()}, null)) {
      assertThat(whyOnlyGrows(plugin.loadClass(Pool.class.getName()), until).isPresent())
          .isEqualTo(onlyGrows);
    }
  }

  @Test
  void a_loader_that_serves_no_class_files_says_nothing_about_the_until() throws Exception {
    assertThat(whyOnlyGrows(new CopyingLoader(null).copy(Pool.class), "Reaper.release")).isEmpty();
  }

  private static Optional<String> whyOnlyGrows(Class<?> pool, String until) throws Exception {
    var hooks =
        OneServer.profile(
                """
                "message": {}, "capture": {
                  "server": { "on": "exit of a.Server.start()", "means": "started" },
                  "sessions": { "on": "entry of %1$s$Pool.connect()", "keep": "all",
                    "until": "entry of %1$s$%2$s()" } }
                """
                    .formatted(HookedPlacesTest.class.getName(), until))
            .hooks();
    var server = new Server("x");
    // The server's own loader sees none of the plug-in's classes.
    var launcher = new CopyingLoader(null).copy(Pool.class);
    server.captured().keep(hooks.get(0), launcher, null);
    server.recordPlaced(hooks.get(1));
    return new HookedPlaces(hooks, server, () -> new Class<?>[] {pool}).whyOnlyGrows("sessions");
  }

  private static String fileOf(Class<?> type) {
    return type.getName().replace('.', '/') + ".class";
  }
}
