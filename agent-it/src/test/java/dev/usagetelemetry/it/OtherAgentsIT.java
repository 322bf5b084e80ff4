package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs with well-known agents in the same JVM. */
@Tag("full")
class OtherAgentsIT {

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void works_with_jacoco_and_opentelemetry(boolean oursFirst) throws Exception {
    var jacoco = "-javaagent:" + agentOf("org.jacoco.agent") + "=destfile=" + directory + "/exec";
    var openTelemetry = "-javaagent:" + agentOf("opentelemetry-javaagent");
    var store = new EventStore(directory);
    try (var receiver = new Receiver()) {
      var settings = EventStore.settings(",endpoint=" + receiver.url());
      var command =
          new JavaCommand(directory)
              .option("-Dotel.traces.exporter=none", "-Dotel.metrics.exporter=none")
              .option("-Dotel.logs.exporter=none");
      var ours = "-javaagent:" + Built.agent() + "=" + settings;
      command.option(
          oursFirst
              ? new String[] {ours, jacoco, openTelemetry}
              : new String[] {openTelemetry, jacoco, ours});
      try (var process = store.start(command)) {
        var message = receiver.awaitAny();
        assertThat(message.at("/projections/totalCount").asInt()).isEqualTo(5);
        assertThat(process.err()).doesNotContain("Usage telemetry");
        process.say("stop");
        assertThat(process.awaitExit()).isZero();
      }
    }
  }

  private static Path agentOf(String artifact) throws IOException {
    var coordinates =
        List.of(
            "org.jacoco:org.jacoco.agent:0.8.14:runtime",
            "io.opentelemetry.javaagent:opentelemetry-javaagent:2.33.1");
    var folder = Artifacts.classPath("agents", coordinates.toArray(String[]::new));
    try (var jars = Files.list(Path.of(folder.replace("/*", "")))) {
      return jars.filter(jar -> jar.getFileName().toString().startsWith(artifact))
          .findFirst()
          .orElseThrow();
    }
  }
}
