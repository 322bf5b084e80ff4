package dev.usagetelemetry.it.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each of Spring Boot's loaders has its own URLs for the classes of an application. */
class ExecutableJarIT {

  private static final String PROFILE =
      """
      {
        "id": "store", "product": "Store",
        "capture": { "node": { "on": "exit of com.example.eventstore.Node.onStart()", "means": "started" } },
        "message": { "version": { "version": "manifest(node, 'Implementation-Version')" } }
      }
      """;

  private static final String MANIFEST =
      """
      Main-Class: org.springframework.boot.loader.%s
      Start-Class: com.example.eventstore.Main
      Implementation-Version: 1.4.0
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "2.7.18, JarLauncher, BOOT-INF, my store.jar",
    "2.7.18, WarLauncher, WEB-INF, my store.war",
    "3.5.7, launch.JarLauncher, BOOT-INF, my store.jar",
    "3.5.7, launch.WarLauncher, WEB-INF, my store.war"
  })
  void a_class_of_the_application_has_the_manifest_of_its_jar(
      String version, String launcher, String folder, String name) throws Exception {
    var loader =
        Artifacts.folder(
                "spring-boot-loader-" + version,
                "org.springframework.boot:spring-boot-loader:" + version)
            .resolve("spring-boot-loader-" + version + ".jar");
    var jar = directory.resolve(name);
    try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/MANIFEST.MF"));
      out.write(MANIFEST.formatted(launcher).getBytes(UTF_8));
      copy(loader, "", out);
      out.putNextEntry(new ZipEntry(folder + "/classes/"));
      copy(Built.jar("event-store.jar"), folder + "/classes/", out);
    }
    var profile = Files.writeString(directory.resolve("store.json"), PROFILE);
    try (var receiver = new Receiver();
        var process =
            new JavaCommand(directory)
                .agent("first-report=PT1S,profiles=" + profile + ",endpoint=" + receiver.url())
                .jar(jar, "--db=" + directory.resolve("db"))
                .start()) {
      process.awaitOnConsole("started");
      assertThat(receiver.awaitAny().path("version").asString("")).isEqualTo("1.4.0");
    }
  }

  private static void copy(Path jar, String below, ZipOutputStream out) throws IOException {
    try (var zip = new ZipFile(jar.toFile())) {
      for (var entry : Collections.list(zip.entries())) {
        if (!entry.getName().equals("META-INF/MANIFEST.MF")) {
          out.putNextEntry(new ZipEntry(below + entry.getName()));
          zip.getInputStream(entry).transferTo(out);
        }
      }
    }
  }
}
