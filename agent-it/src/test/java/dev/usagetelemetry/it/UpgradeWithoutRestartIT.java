package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A server's jar is replaced while the server runs on with the old code. */
@Tag("full")
class UpgradeWithoutRestartIT {

  private static final String PROFILE =
      """
      { "id": "server", "product": "Server",
        "capture": {
          "main": { "on": "entry of lasting.Launcher.main(..)", "take": "argument 1" },
          "server": { "on": "exit of lasting.Launcher$Server.run()", "means": "started" } },
        "message": { "versions": {
          "standard": { "version": "manifest('Implementation-Version')" },
          "bundle": { "version": "manifest('Bundle-Version')" },
          "resource": { "version": "resource('build.properties', 'version')" } },
          "flags": {
            "isBundle": { "flag": "manifest('Bundle-Version') exists" },
            "hasBuild": { "flag": "resource('build.properties', 'version') exists" } } } }
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tar c -C 2.0.0 server.jar | tar x -C lib",
        "mv lib old && mv 2.0.0 lib",
        "ln -sf ../2.0.0/server.jar lib/server.jar",
        "rm -r lib"
      })
  void before_the_first_message_only_the_version_that_the_jvm_has_kept_remains(String upgrade)
      throws Exception {
    try (var server = start("Implementation-Version")) {
      shell(upgrade);

      assertThat(versions(server)).isEqualTo(Receiver.parse("{\"standard\": \"1.0.0\"}"));
    }
  }

  @Test
  void a_jar_of_which_the_jvm_has_kept_no_version_gives_none() throws Exception {
    try (var server = start("Other-Version")) {
      shell("tar c -C 2.0.0 server.jar | tar x -C lib");

      assertThat(versions(server)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"chmod 640 lib/server.jar", "rm -r lib"})
  void a_value_in_a_changed_jar_does_not_pass_for_a_missing_one(String change) throws Exception {
    try (var server = start("Implementation-Version")) {
      shell(change);

      var preview = AgentTool.in(directory).command("preview", server.pidOfJvm()).run();
      assertThat(Receiver.parse(preview.out()).path("flags")).isEmpty();
      assertThat(preview.err()).contains("flags.isBundle", "flags.hasBuild");
    }
  }

  @Test
  void versions_that_were_read_once_stay() throws Exception {
    try (var server = start("Implementation-Version")) {
      var before = versions(server);
      assertThat(before).hasSize(3).extracting(JsonNode::asString).containsOnly("1.0.0");

      shell("tar c -C 2.0.0 server.jar | tar x -C lib");

      assertThat(versions(server)).isEqualTo(before);
    }
  }

  private JavaProcess start(String attribute) throws IOException {
    ClientSources.compile(Built.jdk(), ".", "lasting/Launcher.java", directory.resolve("classes"));
    for (var version : new String[] {"1.0.0", "2.0.0"}) {
      var manifest = "%s: %s\nBundle-Version: %2$s\n".formatted(attribute, version);
      Files.writeString(directory.resolve("manifest"), manifest);
      Files.writeString(directory.resolve("build.properties"), "version=" + version);
      var jar = Files.createDirectory(directory.resolve(version)).resolve("server.jar");
      shell(Built.jdk() + "/bin/jar cfm " + jar + " manifest build.properties -C classes .");
    }
    Files.writeString(directory.resolve("server.json"), PROFILE);
    var server =
        new JavaCommand(directory)
            .agent("profiles=server.json")
            .main("classes", "lasting.Launcher", "1.0.0/server.jar")
            .start();
    server.awaitOnConsole("Nothing is sent");
    return server;
  }

  private void shell(String command) throws IOException {
    new JavaCommand(directory).program(Path.of("/bin/sh"), "-c", command).succeed();
  }

  private JsonNode versions(JavaProcess server) throws IOException {
    var preview = AgentTool.in(directory).command("preview", server.pidOfJvm()).succeed();
    return Receiver.parse(preview.out()).path("versions");
  }
}
