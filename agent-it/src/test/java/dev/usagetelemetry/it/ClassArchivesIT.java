package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.cost.Footprint;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The agent must not invalidate class archives. Images that start fast have their classes in an
 * AppCDS archive, or in an AOT cache from JDK 25 on. If an agent makes it unusable, only the clock
 * shows that.
 */
@Tag("full")
class ClassArchivesIT {

  private static final int WITH_CACHES = 25;

  @TempDir Path directory;

  @Test
  void loses_only_the_woven_class_from_an_existing_archive() throws Exception {
    var archive = directory.resolve("archive");
    write(archive);
    var before = areShared(archive, Footprint.emptyAgent());
    var after = areShared(archive, Built.agent());

    assertThat(before.values()).filteredOn(shared -> shared).hasSizeGreaterThan(1000);
    assertThat(before.keySet())
        .filteredOn(name -> before.getOrDefault(name, false) && !after.getOrDefault(name, true))
        .containsExactly("org.apache.catalina.core.StandardServer");
  }

  @Test
  void as_an_agentlib_it_keeps_a_cache_that_was_made_without_an_agent() throws Exception {
    var jdk = Jdk.required(WITH_CACHES);
    var cache = directory.resolve("cache");
    var server = new EmbeddedServer(directory);
    try (var process =
        server.start(new JavaCommand(directory).on(jdk).option("-XX:AOTCacheOutput=" + cache))) {
      process.jvm().destroy();
      process.awaitExit();
    }

    var loaded = directory.resolve("loaded.txt");
    try (var receiver = new Receiver();
        var process =
            server.start(
                new JavaCommand(directory)
                    .on(jdk)
                    .option(
                        "-XX:AOTCache=" + cache,
                        "-XX:AOTMode=on",
                        "-Xlog:class+load:file=" + loaded)
                    .option(
                        "-agentlib:instrument="
                            + Built.agent()
                            + "="
                            + QuickSettings.reportingTo(receiver)))) {
      receiver.awaitAny();

      assertThat(AgentTool.in(directory).succeed("preview %s", process.pidOfJvm()))
          .contains("\"javaVersion\": 25");
      assertThat(Files.readAllLines(loaded))
          .filteredOn(line -> line.contains(" org.apache.") && line.contains("shared objects file"))
          .hasSizeGreaterThan(200);
    }
  }

  @Test
  void as_an_agentlib_it_ends_a_program_that_starts_as_a_module() throws Exception {
    var keytool = new JavaCommand(directory).program(Built.jdk().resolve("bin/keytool"), "-help");

    assertThat(keytool.agent("").run().exit()).isZero();
    keytool.variable(
        "JAVA_TOOL_OPTIONS",
        "-XX:-CreateCoredumpOnCrash '-agentlib:instrument=" + Built.agent() + "'");
    assertThat(keytool.run().exit()).isNotZero();
  }

  /** Does what an image build does: a trial run that saves its classes. */
  private void write(Path archive) throws IOException {
    var command = new JavaCommand(directory);
    if (Built.jdkFeatureRelease() >= WITH_CACHES) {
      // An agent adds this module, and the JVM rejects a whole cache that lacks it.
      command.option("--add-modules", "java.instrument", "-XX:AOTCacheOutput=" + archive);
    } else {
      command.option("-XX:ArchiveClassesAtExit=" + archive);
    }
    try (var process = new EmbeddedServer(directory).start(command)) {
      process.jvm().destroy();
      process.awaitExit();
    }
  }

  /** The classes that a server has loaded, and whether they came from an archive. */
  private Map<String, Boolean> areShared(Path archive, Path agent) throws IOException {
    var loaded = directory.resolve(agent.getFileName() + ".txt");
    var option =
        Built.jdkFeatureRelease() >= WITH_CACHES ? "-XX:AOTCache=" : "-XX:SharedArchiveFile=";
    var command =
        new JavaCommand(directory)
            .option(option + archive, "-javaagent:" + agent)
            .option("-Xlog:class+load:file=" + loaded + ":none");
    try (var process = new EmbeddedServer(directory).start(command)) {
      assertThat(process.isAlive()).isTrue();
    }
    // Leaves out what the JDK generates while it runs: lambdas, and classes for method handles.
    return Files.readAllLines(loaded).stream()
        .filter(line -> line.contains(" source: "))
        .filter(line -> !line.contains("/0x") && !line.startsWith("java.lang.invoke."))
        .collect(
            Collectors.toMap(
                line -> line.split(" ", 2)[0],
                line -> line.contains("shared objects file"),
                (one, other) -> one && other));
  }
}
