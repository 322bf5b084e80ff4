package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.artifact.Run;
import dev.usagetelemetry.it.artifact.WebArchive;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.host.Tomcat;
import dev.usagetelemetry.it.process.AgentJar;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.SystemCalls;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code verify}: what an operator can see for themselves before they trust the agent. */
@Tag("full")
class VerifyIT {

  @TempDir Path directory;

  @Test
  void compares_a_server_with_and_without_the_agent() throws Exception {
    SystemCalls.assertStraceIsAvailable();
    var result = verify(seconds -> eventStore(Built.agent(), "verify", seconds));
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
    assertThat(result.out())
        .contains("created, and none was sent")
        .contains("ok       no thread of the agent opened a connection, sent data")
        .contains("ok       standard output has no additional lines")
        .contains("ok       exit status when asked to stop: 143; without the agent: 143")
        .containsPattern("Report   SHA-256 [0-9a-f]{64}");
  }

  @Test
  void finds_no_additional_output_from_tomcat() throws Exception {
    var tomcat =
        new Tomcat(Run.newest("tomcat"), directory).deploy("PLANTED-app", WebArchive.running());
    var result = verify(seconds -> tomcat.script("run").underAgentTool("verify", seconds));
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
    assertThat(result.out()).contains("ok       standard error has no additional lines");
  }

  @Test
  void needs_no_second_run_with_the_agent_for_the_jdks_default_log_and_a_line_during_the_stop()
      throws Exception {
    var result = verifyMoody("race", "crash");
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
    assertThat(result.out()).contains("6 of 6 checks passed.");
  }

  @Test
  void passes_and_quotes_a_line_that_came_in_one_run_only() throws Exception {
    var result = verifyMoody("warn", "nothing");
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
    assertThat(result.out())
        .containsPattern("ok +standard output .* 1 that came in only one .*: still catching up")
        .contains("6 of 6 checks passed.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          warn      | warn    | FAILED   standard output has 1 additional lines, the first: still
          throw     | throw   | additional lines, the first: java.lang.IllegalStateException
          lose      | lose    | FAILED   standard output has 1 additional lines, the first: ERROR
          warn,halt | nothing | FAILED   exit status when asked to stop: 4; without the agent: 143
          warn      | halt    | FAILED   exit status when asked to stop: 4; without the agent: 143
          warn      | quit    | FAILED   the second run with the agent ended by itself
          warn      | crash   | the command ended with status 3; nothing is verified
          """)
  void fails_for_what_happens_with_the_agent(String first, String second, String finding)
      throws Exception {
    var result = verifyMoody(first, second);
    assertThat(result.out() + result.err()).contains(finding);
    assertThat(result.exit()).isEqualTo(1);
  }

  @Test
  void fails_for_a_connection_in_the_second_run_with_the_agent() throws Exception {
    try (var listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var result = verifyMoody("warn", "connect," + listening.getLocalPort());
      assertThat(result.out()).contains("FAILED   only with the agent, the process contacted ");
      assertThat(result.exit()).isEqualTo(1);
    }
  }

  @Test
  void finds_a_line_that_has_the_shape_of_one_of_the_first_start() throws Exception {
    var result = verifyMoody("corrupt", "corrupt", "-Dcreates=true");
    assertThat(result.out()).contains("has 1 additional lines, the first: FATAL cache corrupted");
  }

  @Test
  void finds_a_changed_word_and_nothing_else_if_the_start_outlasts_the_seconds() throws Exception {
    var result = verifyMoody("degrade", "degrade", "-Ddelay=7");
    assertThat(result.out())
        .contains("has 1 additional lines, the first: state DEGRADED")
        .contains("ok       exit status when asked to stop: 143; without the agent: 143");
  }

  /** Verifies a server that does these things in its first and its second start with the agent. */
  private JavaCommand.Result verifyMoody(String first, String second, String... options)
      throws IOException {
    var classes = ClientSources.compile(Built.jdk(), ".", "commands/Moody.java", directory);
    var profile =
        Files.writeString(
            directory.resolve("moody.json"),
            """
            { "id": "moody", "product": "Moody",
              "capture": { "server": { "on": "exit of Moody.open()", "means": "started" } },
              "message": { "lanes": { "number": "3" } } }
            """);
    return verify(seconds ->
        new JavaCommand(directory)
            .option("-Dfolder=" + Files.createTempDirectory(directory, "starts"))
            .option(options)
            .main(classes.toString(), "Moody", first, second)
            .underAgentTool("verify", seconds)
            .variable("USAGE_TELEMETRY_PROFILES", profile.toString()));
  }

  /** A check that cannot fail proves nothing. */
  @ParameterizedTest
  @ValueSource(strings = {"usage-telemetry-transmission", "pool-1-thread-1"})
  void finds_an_agent_that_contacts_somebody_from_any_thread(String thread) throws Exception {
    var jar = AgentJar.copyWith("com.example.program.TalkativeAgent", directory);
    try (var listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var port = Integer.toString(listening.getLocalPort());
      var result =
          verify(seconds ->
              eventStore(jar, "verify", seconds)
                  .variable("TALKS_TO", port)
                  .variable("TALKS_ON", thread));
      assertThat(result.exit()).as(result.out() + result.err()).isEqualTo(1);
      assertThat(result.out())
          .contains("FAILED   only with the agent, the process contacted ")
          .contains(":" + port);
    }
  }

  @Test
  void works_from_a_folder_with_a_blank_and_a_quote() throws Exception {
    var folder = Files.createDirectories(directory.resolve("O'Neil's agents"));
    var jar = Files.copy(Built.agent(), folder.resolve("agent.jar"));
    var result = eventStore(jar, "preview", "--json").succeed();
    assertThat(result.out()).contains("\"version\"");
  }

  @Test
  void skips_the_connection_check_without_strace() throws Exception {
    var result =
        verify(seconds ->
            eventStore(Built.agent(), "verify", seconds).variable("PATH", directory.toString()));
    assertThat(result.out())
        .contains("skipped  connections and name lookups: strace is not available")
        .contains("5 of 6 checks passed. None failed; the rest was skipped.");
  }

  @Test
  void fails_for_a_program_that_is_not_a_server() throws Exception {
    var result =
        new JavaCommand(directory)
            .jar(Built.agent(), "version")
            .underAgentTool("verify", "--seconds", "6")
            .run();
    assertThat(result.exit()).isEqualTo(1);
    assertThat(result.err()).contains("the agent recognized no server within ");
  }

  @Test
  void suggests_more_time_if_the_first_message_of_a_started_server_is_late() throws Exception {
    // verify cannot see a setting in a VM options file, so the server only looks slow.
    var options =
        Files.writeString(directory.resolve("options"), "-Dusage.telemetry.first-report=PT1H");
    var result =
        repeatWhileItSays(
            "the agent recognized no server within ",
            seconds ->
                new JavaCommand(directory)
                    .jar(
                        Built.agent(),
                        "verify",
                        seconds,
                        "--",
                        Built.jdk().resolve("bin/java").toString(),
                        "-XX:VMOptionsFile=" + options,
                        "-jar",
                        Built.jar("event-store.jar").toString(),
                        "--db=" + directory.resolve("db"))
                    .variable("USAGE_TELEMETRY_PROFILES", EventStore.profile().toString())
                    .variable("PATH", directory.toString()));
    assertThat(result.exit()).isEqualTo(1);
    assertThat(result.err())
        .contains("has started a server, but the time ran out before its first message")
        .contains("Allow more time with --seconds.");
  }

  private interface VerifyCommand {
    JavaCommand with(String secondsOption) throws IOException;
  }

  /** Runs {@code verify} with as much time as the server needs for its first message. */
  private static JavaCommand.Result verify(VerifyCommand command) throws IOException {
    return repeatWhileItSays("more time with --seconds", command);
  }

  /**
   * Runs {@code verify}, and doubles its time as long as it fails with this text, as an operator
   * would on a busy machine. Returns the last result.
   */
  private static JavaCommand.Result repeatWhileItSays(String timeRanOut, VerifyCommand command)
      throws IOException {
    for (var seconds = 6; ; seconds *= 2) {
      // The first run takes that time, and each of the others about three times as long at most.
      var longest = Duration.ofSeconds(13L * seconds);
      var result =
          command.with("--seconds=" + seconds).waitingUpTo(Wait.TIMEOUT.plus(longest)).run();
      if (!result.err().contains(timeRanOut) || longest.compareTo(Wait.TIMEOUT) > 0) {
        return result;
      }
    }
  }

  /** A command of a jar that starts the event store itself. */
  private JavaCommand eventStore(Path jar, String command, String option) {
    return new JavaCommand(directory)
        .jar(
            jar,
            command,
            option,
            "--",
            Built.jdk().resolve("bin/java").toString(),
            "-jar",
            Built.jar("event-store.jar").toString(),
            "--db=" + directory.resolve("db"))
        .variable("USAGE_TELEMETRY_PROFILES", EventStore.profile().toString());
  }
}
