package dev.usagetelemetry.classpath;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.Jars;
import dev.usagetelemetry.transmit.ScriptedServer;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassPathFactsTest {

  private static final String AGENT = "Main-Class: dev.usagetelemetry.entry.Main\n";
  private static final String LIBRARY = "META-INF/maven/org.example/library/pom.properties";

  /** A class of a server, which comes from where a test says. */
  static final class Server {}

  /** JBoss Modules gives the second kind of URL. */
  @ParameterizedTest
  @ValueSource(strings = {"%s", "jar:%s!/"})
  void reads_the_manifest_of_the_jar_that_contains_a_class(String location, @TempDir Path folder)
      throws Exception {
    var manifest = "Manifest-Version: 1.0\nBuild-Tag: v1.2\n".getBytes(UTF_8);
    var jar = Jars.write(folder.resolve("a server.jar"), Map.of("META-INF/MANIFEST.MF", manifest));

    assertThat(manifest(location.formatted(jar.toUri()), "Build-Tag")).isEqualTo("v1.2");
    assertThat(manifest(location.formatted(jar.toUri()), "Other")).isNull();
  }

  /** {@code ExecutableJarIT} has Spring Boot's own URLs. */
  @ParameterizedTest
  @ValueSource(strings = {"BOOT-INF/classes/", "WEB-INF/classes/"})
  void reads_the_manifest_of_an_unpacked_application(String classes, @TempDir Path folder)
      throws Exception {
    var root =
        Files.createDirectories(folder.resolve("my shop/META-INF")).resolve("..").normalize();
    assertThat(manifest(root.toUri() + classes, "Build-Tag")).isNull();
    Files.writeString(root.resolve("META-INF/MANIFEST.MF"), "Build-Tag: v1.2\n");
    assertThat(manifest(root.toUri() + classes, "Build-Tag")).isEqualTo("v1.2");
    assertThat(manifest(root.toUri() + "WEB-INF/lib/a.jar", "Build-Tag")).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "file:/tmp/",
        "file:/no/such.jar",
        "jar:file:/no/such.jar!/",
        "jar:file:/a.jar!/b.jar!/"
      })
  void finds_no_manifest_outside_a_local_jar(String location) throws Exception {
    assertThat(manifest(location, "Build-Tag")).isNull();
  }

  @Test
  void fetches_no_manifest_over_the_network() throws Exception {
    try (var server = ScriptedServer.answering("")) {
      assertThat(manifest(server.url() + "a.jar", "Build-Tag")).isNull();
      assertThat(manifest("jar:" + server.url() + "a.jar!/", "Build-Tag")).isNull();
      assertThat(manifest("jar:" + server.url() + "a.jar!/BOOT-INF/classes!/", "Tag")).isNull();
      assertThat(server.connections).isEmpty();
    }
  }

  @Test
  void finds_no_manifest_for_a_jdk_class() {
    assertThat(ClassPathFacts.manifest(String.class, "Build-Tag")).isNull();
  }

  @Test
  void passes_over_each_copy_of_the_agent_on_the_class_path(@TempDir Path folder) throws Exception {
    var agent = jar(folder.resolve("agent.jar"), AGENT, "3.3.1");
    var vendors = jar(folder.resolve("my vendor's.jar"), AGENT, "3.0.0");
    var library = jar(folder.resolve("library.jar"), "Premain-Class: org.example.Tool\n", "3.1.4");

    assertThat(libraryVersion(agent, vendors)).isNull();
    assertThat(libraryVersion(agent, vendors, library)).isEqualTo("3.1.4");
    assertThat(libraryVersion(library, agent)).isEqualTo("3.1.4");
  }

  @Test
  void does_not_read_the_manifest_of_the_agent(@TempDir Path folder) throws Exception {
    var agent = jar(folder.resolve("agent.jar"), AGENT + "Build-Tag: v1.2\n", "3.3.1");

    assertThat(manifest(agent.toString(), "Build-Tag")).isNull();
  }

  private static URL jar(Path file, String manifest, String libraryVersion) throws IOException {
    var entries =
        Map.of(
            "META-INF/MANIFEST.MF",
            manifest.getBytes(UTF_8),
            LIBRARY,
            ("version=" + libraryVersion).getBytes(UTF_8));
    return Jars.write(file, entries).toUri().toURL();
  }

  private static @Nullable String libraryVersion(URL... classPath) throws IOException {
    try (var jars = new URLClassLoader(classPath, null)) {
      var server = new CopyingLoader(jars).copy(Server.class);
      return ClassPathFacts.resource(server, LIBRARY, "version");
    }
  }

  private static @Nullable String manifest(String location, String key) throws Exception {
    var type = new CopyingLoader(null).copyFrom(new URL(location), Server.class);
    return ClassPathFacts.manifest(type, key);
  }
}
