package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.QuickSettings;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to the values of objects that the server's program has dropped. */
@Tag("full")
class LastingValuesIT {

  private static final String CONTAINER =
      """
      { "id": "container", "product": "Container",
        "capture": {
          "server": { "on": "exit of lasting.Container.start()", "means": "started" },
          "options": { "on": "entry of lasting.Container.configure(..)", "take": "argument 1" },
          "deployment": { "on": "entry of lasting.Container.deployed(..)", "take": "argument 1" } },
        "message": {
          "queues": { "count": { "count": "server.queues" } },
          "configuration": { "workers": { "number": "options.workers" } },
          "routes": { "count": { "count": "deployment.routes" } } } }
      """;

  private static final String DROPPING =
      """
      package lasting;
      public class Dropping {
        int workers = 8;
        void start() {}
        public static void main(String[] arguments) throws Exception {
          new Dropping().start();
          Thread.sleep(600_000);
        }
      }
      """;

  private static final String KEEPING_ALL =
      """
      { "id": "dropping", "product": "Dropping",
        "capture": { "servers": { "on": "exit of lasting.Dropping.start()", "keep": "all", "means": "started" } },
        "message": { "configuration": { "workers": { "number": "sum(servers[*].workers)" } } } }
      """;

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void values_last_but_an_undeployed_application_is_collected_and_the_log_names_what_is_lost(
      boolean followsPlainJar) throws Exception {
    var classes = directory.resolve("classes").toString();
    ClientSources.compile(Built.jdk(), classes, "lasting/Container.java", Path.of(classes));
    var profile = Files.writeString(directory.resolve("container.json"), CONTAINER);
    var jar = directory.resolve("telemetry.jar");
    AgentTool.in(directory).succeed("brand %s --profile %s", jar, profile);
    var command = new JavaCommand(directory).main(classes, "lasting.Container");
    if (followsPlainJar) {
      command.agent("");
    }
    try (var receiver = new Receiver();
        var server = command.agent(jar, QuickSettings.reportingTo(receiver)).start()) {
      var first = receiver.awaitAny();
      assertThat(first.at("/queues/count").asInt()).isEqualTo(2);
      assertThat(first.at("/configuration/workers").asInt()).isEqualTo(8);

      server.say("deploy and undeploy");
      server.awaitOnConsole("The application is ");
      assertThat(server.out()).contains("The application is collected");
      receiver.awaitNext(message -> true);
      receiver.awaitNext(message -> true);
      var later = receiver.awaitNext(message -> true);

      assertThat(later.at("/queues/count").asInt()).isEqualTo(2);
      assertThat(later.has("routes")).isFalse();
      assertThat(server.console())
          .contains("these fields are missing from now on")
          .containsOnlyOnce("configuration.workers")
          .containsOnlyOnce("routes.count");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"-XX:-DisableExplicitGC", "-XX:+DisableExplicitGC", "-XX:+UseShenandoahGC"})
  void preview_names_a_value_that_the_first_collection_takes(String option) throws Exception {
    var source = Files.writeString(directory.resolve("Dropping.java"), DROPPING);
    var profile = Files.writeString(directory.resolve("dropping.json"), KEEPING_ALL);
    new JavaCommand(directory)
        .program(Built.jdk().resolve("bin/javac"), "-d", ".", source.toString())
        .succeed();

    // With such a young generation, no collection happens by chance.
    var preview =
        AgentTool.in(directory)
            .command("preview", "--", Built.jdk().resolve("bin/java").toString(), option)
            .argument(
                "-Xms600m", "-Xmn500m", "-XX:MetaspaceSize=200m", "-cp", ".", "lasting.Dropping")
            .variable("USAGE_TELEMETRY_PROFILES", profile.toString())
            .succeed();

    assertThat(Receiver.parse(preview.out()).at("/configuration/workers").asInt()).isEqualTo(8);
    assertThat(preview.err())
        .containsSubsequence(
            "In this message, but missing", "configuration.workers: servers was captured at");
  }
}
