package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that take a process id neither pause nor kill that process. */
@Tag("full")
class HarmlessCommandsIT {

  private static final List<String> COMMANDS =
      List.of("status", "preview", "preview --attach", "explain", "optout");

  /** Runs its arguments with a new /tmp, in which the working directory keeps its path. */
  private static final String WITH_PRIVATE_TMP =
      "mount -t tmpfs none /tmp && mkdir -p \"$PWD\""
          + " && mount --no-canonicalize --bind . \"$PWD\" && exec \"$@\"";

  @TempDir Path directory;
  private AgentTool tool;

  /** A server with a private /tmp may not see the project's folder. */
  @BeforeEach
  void copyAgent() throws IOException {
    tool = new AgentTool(directory, Files.copy(Built.agent(), directory.resolve("agent.jar")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:-DisableExplicitGC", "-XX:+DisableExplicitGC"})
  void no_command_causes_a_full_collection_in_kafka(String option) throws Exception {
    var log = directory.resolve("gc.log");
    var kafka =
        Kafka.alone(TestedVersions.newest("kafka"), directory)
            .option(option, "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1", "-Xlog:gc:file=" + log);
    try (var broker = kafka.commandWithAgent("").withJvmDefaults().start()) {
      kafka.awaitUp(broker);
      broker.awaitOnConsole("usage data about");

      for (var command : COMMANDS) {
        tool.succeed(command + " %s", broker.pidOfJvm());
        assertThat(log).content().as("after " + command).doesNotContain("Pause Full");
      }

      broker.tool("jcmd", broker.pidOfJvm(), "GC.class_histogram");
      assertThat(log).content().as("after a forced collection").contains("Pause Full");
    }
  }

  @Test
  void a_jvm_with_xrs_answers_as_long_as_it_has_its_socket_and_then_survives() throws Exception {
    try (var depot = launch(depot().option("-Xrs"))) {
      assertAnswers(depot);

      Files.delete(Path.of("/tmp/.java_pid" + depot.pidOfJvm()));
      assertEachCommandRefuses(depot);
    }
  }

  @Test
  void the_same_holds_for_the_first_process_of_a_container() throws Exception {
    var command =
        depot()
            .option("-Xrs")
            .under("unshare", "--pid", "--kill-child", "--mount-proc")
            .under("sh", "-c", WITH_PRIVATE_TMP, "sh");
    try (var depot = launch(command)) {
      assertAnswers(depot);

      Files.delete(Path.of("/proc", depot.pidOfJvm(), "root/tmp/.java_pid1"));
      assertEachCommandRefuses(depot);
    }
  }

  /** Some JDKs find the socket in a private /tmp. The others would send the signal. */
  @Test
  void a_service_with_xrs_and_a_private_tmp_answers_or_is_left_alone() throws Exception {
    var command =
        depot().option("-Xrs").under("unshare", "--mount", "sh", "-c", WITH_PRIVATE_TMP, "sh");
    try (var depot = launch(command)) {
      var result = tool.run("status", depot.pidOfJvm());

      assertThat(result.out() + result.err())
          .containsAnyOf("The agent is running", "attaching would kill it");
      assertGoesOn(depot);
    }
  }

  /** HotSpot waits until its pause file is gone, before it handles any signal. */
  @Test
  void a_jvm_that_does_not_handle_signals_yet_survives() throws Exception {
    var pause = directory.resolve("pause");
    var command =
        depot()
            .option("-XX:+UnlockDiagnosticVMOptions", "-XX:+PauseAtStartup")
            .option("-XX:PauseAtStartupFile=" + pause);
    try (var depot = command.start()) {
      Wait.until("the pause", () -> Files.exists(pause));

      assertThat(tool.run("optout", depot.pidOfJvm()).err()).contains("still starting");

      Files.delete(pause);
      depot.awaitOnConsole("launched");
      assertAnswers(depot);
    }
  }

  @Test
  void the_id_of_a_thread_causes_no_thread_dump() throws Exception {
    try (var depot = launch(depot());
        var threads = Files.list(Path.of("/proc", depot.pidOfJvm(), "task"))) {
      var pid = depot.pidOfJvm();
      var thread =
          threads
              .map(each -> each.getFileName().toString())
              .filter(id -> !id.equals(pid))
              .findFirst()
              .orElseThrow();

      assertThat(tool.run("status", thread).err()).contains("it is a thread");
      assertThat(depot.console()).doesNotContain("Full thread dump");
    }
  }

  private void assertAnswers(JavaProcess depot) throws IOException {
    assertThat(tool.run("status", depot.pidOfJvm()).out()).contains("The agent is running");
  }

  private void assertEachCommandRefuses(JavaProcess depot) throws IOException {
    for (var command : COMMANDS) {
      var result = tool.command(command.split(" ", -1)).argument(depot.pidOfJvm()).run();
      assertThat(result.exit()).as(command).isEqualTo(1);
      assertThat(result.err()).as(command).contains("attaching would kill it");
    }
    assertGoesOn(depot);
  }

  private static void assertGoesOn(JavaProcess depot) throws IOException {
    depot.say("");
    depot.awaitOnConsole("loaded");
  }

  private static JavaProcess launch(JavaCommand command) throws IOException {
    var depot = command.start();
    depot.awaitOnConsole("launched");
    return depot;
  }

  private JavaCommand depot() throws IOException {
    ClientSources.compile(Built.jdk(), ".", "optout/Depot.java", directory.resolve("depot"));
    return new JavaCommand(directory)
        .option("-javaagent:" + tool.jar())
        .main("depot", "depot.Depot");
  }
}
