package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The objects that the agent keeps alive last as long as they do not hurt the host. */
@Tag("full")
class HeldObjectsIT {

  private static final String PROFILE =
      """
      { "id": "indexer", "product": "Indexer",
        "capture": {
          "server": { "on": "exit of lasting.Indexer.start(..)", "means": "started" },
          "options": { "on": "construction of lasting.Indexer$Options(..)" },
          "index": { "on": "construction of lasting.Indexer$Index(..)" },
          "plugIn": { "on": "construction of lasting.Indexer$PlugIn(..)" } },
        "message": { "configuration": {
          "workers": { "number": "options.workers" },
          "pages": { "count": "index.pages" },
          "queues": { "number": "plugIn.queues" } } } }
      """;

  private static final String POLICY =
      """
      grant codeBase "file:%s" { permission java.security.AllPermission; };
      grant {
        permission java.lang.RuntimePermission "createClassLoader";
        permission java.io.FilePermission "<<ALL FILES>>", "read";
        permission java.util.PropertyPermission "*", "read";
      };
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"Serial", "Parallel", "G1"})
  void a_server_rebuilds_a_captured_index_that_fits_into_its_heap_only_once(String collector)
      throws Exception {
    var values = after("rebuild, rebuild", command("-Xmx200m", "-XX:+Use" + collector + "GC"));

    assertThat(values.path("pages").asInt()).isEqualTo(1200);
    assertThat(values.has("workers")).isFalse();
  }

  /** With this option, an ordinary soft reference ends at the second collection. */
  @Test
  void dropped_options_outlast_an_unused_soft_reference_and_a_loader_of_the_jdk() throws Exception {
    var values = after("transform, gc, gc, gc", command("-XX:SoftRefLRUPolicyMSPerMB=0"));

    assertThat(values.path("workers").asInt()).isEqualTo(8);
  }

  @Test
  void the_garbage_collection_of_a_preview_takes_no_held_object_with_shenandoah() throws Exception {
    var preview =
        command("-XX:+UseShenandoahGC")
            .underAgentTool("preview", "--profile=indexer.json")
            .succeed();

    assertThat(Receiver.parse(preview.out()).at("/configuration/workers").asInt()).isEqualTo(8);
    assertThat(preview.err())
        .as("what the second message lacks")
        .contains("configuration.pages")
        .doesNotContain("configuration.workers");
  }

  @Test
  void a_plug_in_gets_its_hooks_under_a_security_manager() throws Exception {
    var policy = Files.writeString(directory.resolve("policy"), POLICY.formatted(Built.agent()));
    var command = command("-Djava.security.manager", "-Djava.security.policy=" + policy);

    var values = after("plug in", command.on(jdkWithSecurityManager()));

    assertThat(values.path("queues").asInt()).isEqualTo(3);
  }

  private static Path jdkWithSecurityManager() throws IOException {
    return Run.of("A SecurityManager").within(17, 21).jdk();
  }

  private JavaCommand command(String... options) throws IOException {
    ClientSources.compile(
        jdkWithSecurityManager(), ".", "lasting/Indexer.java", directory.resolve("classes"));
    Files.writeString(directory.resolve("indexer.json"), PROFILE);
    return new JavaCommand(directory)
        .withJvmDefaults()
        .option(options)
        .main("classes", "lasting.Indexer");
  }

  /** Asks for a preview, since a scheduled message refers to the index while it reads it. */
  private JsonNode after(String commands, JavaCommand command) throws IOException {
    try (var server = command.agent("profiles=indexer.json").start()) {
      server.awaitOnConsole("Nothing is sent");
      server.say(commands);
      server.awaitOnConsole("done");
      var preview = AgentTool.in(directory).command("preview", server.pidOfJvm()).succeed();
      return Receiver.parse(preview.out()).path("configuration");
    }
  }
}
