package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.TestedVersions;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.assertion.OurLines;
import dev.usagetelemetry.it.assertion.Planted;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.host.Kafka;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code preview} and {@code explain}: what a JVM would send, and why. */
@Tag("full")
class PreviewIT {

  /** A message every five seconds leaves time for a preview between two. */
  private static final String OFTEN = "first-report=PT2S,interval=PT5S,endpoint=";

  /** Runs a command as a user who owns nothing here. */
  private static final String[] AS_NOBODY = {
    "setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"
  };

  @TempDir Path directory;

  @Test
  void a_kafka_preview_matches_the_next_message_and_is_not_sent() throws Exception {
    var kafka = Kafka.alone(TestedVersions.newest("kafka"), directory);
    try (var receiver = new Receiver();
        var process = kafka.start(OFTEN + receiver.url())) {
      receiver.awaitAny();
      assertAnswersWithinASecond(process);
      receiver.awaitNext(message -> true);
      var preview = tool().run("preview", process.pidOfJvm());
      assertThat(preview.exit()).as(preview.err()).isZero();
      var next = receiver.awaitNext(message -> true);
      var previewed = Receiver.parse(preview.out());
      assertThat(receiver.bodies())
          .as("each message has its own uptime, and the one of the preview was not sent")
          .noneMatch(sent -> Receiver.parse(sent).at("/uptime").equals(previewed.at("/uptime")));
      assertThat(withoutTimes(previewed)).isEqualTo(withoutTimes(next));
      Planted.assertNotInMessages(List.of(preview.out()));

      var explained = tool().run("explain", process.pidOfJvm());
      assertThat(explained.exit()).as(explained.err()).isZero();
      assertThat(explained.out())
          .contains("Profile    kafka (Apache Kafka), a product")
          .contains("Consent    nobody has opted out")
          .contains("Endpoint   " + receiver.url())
          .contains("Last       sent")
          .containsPattern(
              "Cost +\\d{3,4} classes, \\d+ ms CPU on its thread, [1-9]\\d* bytes sent")
          .containsPattern("exit of kafka.server.KafkaRaftServer.startup +has fired")
          .containsPattern("cluster.nodeState +Leader");
      var status = tool().run("status", process.pidOfJvm());
      assertThat(status.exit()).as(status.err()).isZero();
      assertThat(status.out())
          .startsWith("Product    Apache Kafka\nState      The server has started.\n")
          .contains("Consent    nobody has opted out")
          .contains("Opt out    set KAFKA_TELEMETRY_OPTOUT=true")
          .containsPattern("Last +20\\d\\d-.*Z, sent")
          .containsPattern("Next +20\\d\\d-.*Z\n");
      assertThat(OurLines.disclosures(process.console())).isEqualTo(1);
    }
  }

  /** The fastest of three, since the machine may be busy. */
  private void assertAnswersWithinASecond(JavaProcess process) throws IOException {
    var fastest = Long.MAX_VALUE;
    for (var time = 0; time < 3; time++) {
      var begin = System.nanoTime();
      var answer = Receiver.parse(tool().run("preview", "--json", process.pidOfJvm()).out());
      fastest = Math.min(fastest, answer.at("/millis").asLong());
      System.out.printf(
          "preview: %s ms in the server, %s ms in total, including the start of its own JVM%n",
          answer.at("/millis").asLong(), (System.nanoTime() - begin) / 1_000_000);
    }
    assertThat(fastest).isLessThan(1000);
  }

  @Test
  void explains_why_a_jvm_has_nothing_to_preview() throws Exception {
    try (var dormant = sleeper().agent("").start();
        var off = sleeper().variable("USAGE_TELEMETRY_DISABLED", "true").agent("").start();
        var without = sleeper().start()) {
      off.awaitOnConsole("sleeping");
      assertThat(tool().run("preview", off.pidOfJvm()).err())
          .contains("The agent stays off: USAGE_TELEMETRY_DISABLED switches it off");
      dormant.awaitOnConsole("sleeping");
      without.awaitOnConsole("sleeping");
      assertThat(tool().run("preview", dormant.pidOfJvm()))
          .satisfies(result -> {
            assertThat(result.exit()).isEqualTo(1);
            assertThat(result.out()).isEmpty();
            assertThat(result.err()).contains("has seen no server that matches a profile");
          });
      assertThat(
              tool().run("explain", without.pidOfJvm()).err()
                  + tool().run("preview", without.pidOfJvm()).err())
          .contains("That process does not have the agent. Attach it with preview --attach.");
    }
    assertThat(tool().run("preview", "999999").err()).contains("process 999999 cannot be reached");
  }

  @Test
  void only_root_can_preview_the_jvm_of_another_user() throws Exception {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    // Another user may not read the project's folder.
    var jar = Files.copy(Built.agent(), directory.resolve("agent.jar"));
    try (var other = sleeper().agent(jar, "").under(AS_NOBODY).start()) {
      other.awaitOnConsole("sleeping");
      assertThat(preview(other, jar).run().err())
          .contains("The agent is running, but has seen no server that matches a profile.");
    }
    try (var ours = sleeper().agent("").start()) {
      ours.awaitOnConsole("sleeping");
      var asked = preview(ours, jar).under(AS_NOBODY).run();
      assertThat(asked.err())
          .contains(
              "cannot be reached: it runs as another user; run this command as that user or as"
                  + " root");
    }
  }

  private JavaCommand preview(JavaProcess process, Path jar) {
    return new JavaCommand(directory).jar(jar, "preview", process.pidOfJvm());
  }

  @Test
  void reports_unreachable_processes_without_disturbing_them() throws Exception {
    try (var closed = sleeper().option("-XX:+DisableAttachMechanism").start();
        var noJvm = new JavaCommand(directory).program(Path.of("/bin/sleep"), "600").start()) {
      closed.awaitOnConsole("sleeping");
      assertThat(tool().run("preview", closed.pidOfJvm()).err())
          .contains("cannot be reached: attaching is disabled by -XX:+Disable");
      assertThat(closed.console()).doesNotContain("Full thread dump");
      assertThat(tool().run("explain", Long.toString(noJvm.pid())).err())
          .contains("cannot be reached: it is not a JVM");
      assertThat(noJvm.isAlive()).isTrue();
    }
  }

  @Test
  void writes_answers_only_to_files_made_for_them() throws Exception {
    var mine = Files.writeString(directory.resolve("usage-telemetry-answer7.json"), "mine");
    var empty = Files.createFile(directory.resolve("empty"));
    try (var process = sleeper().start()) {
      process.awaitOnConsole("sleeping");
      for (var file : List.of(mine, empty)) {
        new JavaCommand(directory)
            .program(
                Built.jdk().resolve("bin/jcmd"),
                process.pidOfJvm(),
                "JVMTI.agent_load",
                Built.agent().toString(),
                "?preview:" + file)
            .succeed();
      }
    }
    assertThat(mine).hasContent("mine");
    assertThat(empty).isEmptyFile();
  }

  @Test
  void shows_a_partial_preview_if_attached_late() throws Exception {
    var tomcat =
        new Tomcat(Run.newest("tomcat"), directory).deploy("PLANTED-app", WebArchive.running());
    try (var process = tomcat.start(tomcat.script("run"))) {
      var preview = tool().run("preview", "--attach", process.pidOfJvm());
      assertThat(preview.exit()).as(preview.err()).isZero();
      assertThat(preview.err())
          .contains("Attaching the agent: it stays until that process ends, and sends nothing.")
          .contains("The agent has not seen the server start");
      var message = Receiver.parse(preview.out());
      assertThat(message.has("environment")).isTrue();
      assertThat(message.has("uptime")).isFalse();
      assertThat(message.has("webApplications")).isFalse();
      assertThat(process.isAlive()).isTrue();
    }
  }

  /** With "start", the script ends at once and leaves the server in the background. */
  @ParameterizedTest
  @ValueSource(strings = {"run", "start"})
  void previews_a_command_and_then_stops_it(String how) throws Exception {
    var tomcat =
        new Tomcat(Run.newest("tomcat"), directory).deploy("PLANTED-app", WebArchive.running());
    var preview = underPreview(tomcat.script(how)).succeed();
    var message = Receiver.parse(preview.out());
    assertThat(message.at("/webApplications/runningCount").asInt()).isEqualTo(1);
    assertThat(preview.err()).contains("cluster.memberCount: hosts.getCluster() has no value");
    assertThat(preview.err())
        .as("its connector has no shared executor, but a number of threads")
        .containsSubsequence("Absent", "cluster.memberCount", "Skipped parts", "getMaxThreads()");
    assertThat(tomcat.log()).contains("you have opted out").contains("Stopping service");
    assertThat(directory.toFile().list()).noneMatch(PreviewIT::isPreviewFile);
  }

  /** The server is still being read when {@code preview} first asks its JVM, after ten seconds. */
  @Test
  void shows_the_counts_of_the_start_although_the_first_message_is_late() throws Exception {
    var source =
        Files.writeString(
            Files.createDirectory(directory.resolve("example")).resolve("Slow.java"),
            """
            package example;
            public class Slow {
              static final Slow SERVER = new Slow();
              int readings;
              public static void main(String[] args) throws Exception {
                SERVER.recover();
                SERVER.start();
                Thread.sleep(600_000);
              }
              void recover() {}
              void start() {}
              public int size() throws Exception {
                Thread.sleep(readings++ == 0 ? 12_000 : 0);
                return 7;
              }
            }
            """);
    var profile =
        Files.writeString(
            directory.resolve("slow.json"),
            """
            { "id": "slow", "product": "Slow", "slow": ["store"],
              "capture": {
                "server": { "on": "exit of example.Slow.start()", "means": "started" },
                "recoveries": { "on": "entry of example.Slow.recover()", "keep": "count" } },
              "message": {
                "recoveries": { "count": "recoveries" },
                "store": { "size": { "number": "server.size()" } } } }
            """);
    var server =
        new JavaCommand(directory).program(Built.jdk().resolve("bin/java"), source.toString());

    var preview =
        underPreview(server).variable("USAGE_TELEMETRY_PROFILES", profile.toString()).succeed();

    assertThat(Receiver.parse(preview.out()).at("/recoveries").asInt()).as(preview.out()).isOne();
  }

  @Test
  void names_the_fields_that_its_message_lacks_although_the_server_keeps_changing()
      throws Exception {
    var source =
        Files.writeString(
            Files.createDirectory(directory.resolve("example")).resolve("Changing.java"),
            """
            package example;
            public class Changing {
              static final Changing SERVER = new Changing();
              int late, early, failing, leader;
              public static void main(String[] args) throws Exception {
                SERVER.start();
                Thread.sleep(600_000);
              }
              void start() {}
              public Integer late() { return late++ == 0 ? null : 1; }
              public Integer early() { return early++ == 0 ? 1 : null; }
              public Integer failing() { return 1 / failing++; }
              public Integer never() { return null; }
              public String leader() { return leader++ == 0 ? null : "a"; }
            }
            """);
    var profile =
        Files.writeString(
            directory.resolve("changing.json"),
            """
            { "id": "changing", "product": "Changing",
              "capture": { "server": { "on": "exit of example.Changing.start()", "means": "started" } },
              "message": {
                "cluster": { "leaderId": { "id": "server.leader()" } },
                "configuration": {
                  "late": { "number": "server.late()" }, "early": { "number": "server.early()" },
                  "failing": { "number": "server.failing()" }, "never": { "number": "server.never()" }
                } } }
            """);
    var server =
        new JavaCommand(directory).program(Built.jdk().resolve("bin/java"), source.toString());

    var preview =
        underPreview(server).variable("USAGE_TELEMETRY_PROFILES", profile.toString()).succeed();

    var message = Receiver.parse(preview.out());
    assertThat(message.path("configuration").propertyNames()).containsExactly("early");
    assertThat(message.has("cluster")).isFalse();
    assertThat(preview.err())
        .containsSubsequence("Left out", "configuration.failing: ", "Absent")
        .containsOnlyOnce("configuration.failing")
        .contains("configuration.never: server.never() has no value")
        .contains("configuration.late: it had no value yet", "cluster: it had no value yet")
        .containsSubsequence("In this message, but missing", "configuration.early: ")
        .containsOnlyOnce("configuration.early")
        .doesNotContain("cluster.leaderId");
  }

  @Test
  void prints_the_agent_error_if_a_command_has_no_preview() throws Exception {
    var profile = Files.writeString(directory.resolve("mine.json"), "{ \"ID\": \"mine\" }");
    var hello = new JavaCommand(directory).example("HelloWorld");
    var preview =
        underPreview(hello).variable("USAGE_TELEMETRY_PROFILES", profile.toString()).run();
    assertThat(preview.exit()).isEqualTo(1);
    assertThat(preview.out()).isEmpty();
    assertThat(preview.err())
        .contains(
            "preview: the agent stays off in the process that the command started; the output is"
                + " in ")
        .contains("Usage telemetry stays off: profile mine.json:1: unknown key \"ID\"");
    assertThat(directory.toFile().list()).anyMatch(PreviewIT::isPreviewFile);
  }

  @ParameterizedTest
  @CsvSource({
    "no-such-program, there is no such program",
    "./start.sh, it is not executable",
    "start.sh, it is not on the PATH; write ./start.sh",
    "./start.sh run, there is no such program; write the command without quotes around it"
  })
  void says_why_it_cannot_run_a_command(String word, String why) throws Exception {
    Files.writeString(directory.resolve("start.sh"), "#!/bin/sh\n");

    assertThat(AgentTool.in(directory).run("preview", "--", word).err())
        .isEqualTo("preview: cannot run \"%s\": %s\n", word, why);
  }

  @Test
  void shows_the_few_lines_with_which_a_command_has_failed() throws Exception {
    var preview = underPreview(new JavaCommand(directory).jar(Path.of("typo.jar"))).run();

    assertThat(preview.exit()).isEqualTo(1);
    assertThat(preview.err()).contains("\n  Error: Unable to access jarfile ", "typo.jar\n");
  }

  @Test
  void stops_the_previewed_command_when_terminated() throws Exception {
    try (var preview = underPreview(sleeper()).start()) {
      var tool = ProcessHandle.of(preview.pid()).orElseThrow();
      Wait.until(() -> tool.descendants().findAny().isPresent());
      var started = tool.descendants().toList();
      preview.terminate();
      Wait.until(() -> started.stream().noneMatch(PreviewIT::isRunning));
    }
  }

  /** A process whose parent is gone can stay in the system's table for a while after it ends. */
  private static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && process.info().command().isPresent();
  }

  /** Keeps temporary files below the folder of this test. */
  private JavaCommand underPreview(JavaCommand server) {
    return server
        .underAgentTool("preview")
        .variable("JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=" + directory);
  }

  private static boolean isPreviewFile(String file) {
    return file.startsWith("usage-telemetry-preview");
  }

  private AgentTool tool() {
    return AgentTool.in(directory.resolve("tool"));
  }

  private JavaCommand sleeper() throws IOException {
    var source =
        Files.writeString(
            Files.createDirectories(directory.resolve("sleeper")).resolve("Sleeper.java"),
            """
            class Sleeper {
              public static void main(String[] args) throws Exception {
                System.out.println("sleeping");
                Thread.sleep(600_000);
              }
            }
            """);
    return new JavaCommand(directory).program(Built.jdk().resolve("bin/java"), source.toString());
  }

  private static JsonNode withoutTimes(JsonNode message) {
    return ((ObjectNode) message).without(List.of("uptime", "countedFor"));
  }
}
