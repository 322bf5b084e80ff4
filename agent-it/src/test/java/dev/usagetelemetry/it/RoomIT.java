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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message waits while the JVM is short of file descriptors or of metaspace. */
@Tag("full")
class RoomIT {

  private static final String KIOSK =
      """
      { "id": "kiosk", "product": "Kiosk", "message": {},
        "capture": { "server": { "on": "exit of kiosk.Kiosk.started()", "means": "started" } } }
      """;

  private static final String WAITS = "the message waits, since the JVM is short of ";

  /** The server and the agent need less than half of this until the first message. */
  private static final String TIGHT_CAP = "-XX:MaxMetaspaceSize=8m";

  @TempDir Path directory;
  @AutoClose private Receiver receiver;
  @AutoClose private JavaProcess kiosk;

  @Test
  void a_peak_of_open_files_delays_the_message_and_breaks_nothing() throws Exception {
    start(command("first-report=10s,interval=1s").under("prlimit", "--nofile=200"));
    say("leave 1");
    kiosk.awaitOnConsole(WAITS + "file descriptors");
    assertThat(receiver.bodies()).isEmpty();

    say("free");

    receiver.awaitAny();
    assertThat(kiosk.console()).containsOnlyOnce(WAITS);
  }

  @Test
  void the_commands_name_a_shortage_of_descriptors_and_optout_takes_effect() throws Exception {
    start(command("first-report=10s,interval=1s").under("prlimit", "--nofile=200"));
    say("leave 8");

    assertCommandsAnswerWith("file descriptors");

    say("free");
    kiosk.awaitOnConsole("not sent, since you have opted out");
    assertThat(receiver.bodies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",optout=true"})
  void a_tight_cap_on_the_metaspace_delays_the_message_and_ends_no_server(String optOut)
      throws Exception {
    start(
        command("first-report=1s,interval=1s" + optOut)
            .option(TIGHT_CAP, "-XX:+ExitOnOutOfMemoryError"));
    kiosk.awaitOnConsole(WAITS + "metaspace");

    assertCommandsAnswerWith("metaspace");

    say("alive");
    assertThat(kiosk.console()).containsOnlyOnce(WAITS).doesNotContain("\"uptime\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:MaxMetaspaceSize=24m", "--limit-modules=java.instrument"})
  void the_messages_go_on_with_enough_metaspace_or_no_way_to_ask(String option) throws Exception {
    start(command("first-report=1s,interval=1s").option(option));

    receiver.awaitAny();
    receiver.awaitNext(any -> true);

    assertThat(kiosk.console()).doesNotContain(WAITS);
  }

  private void assertCommandsAnswerWith(String resource) throws IOException {
    var tool = AgentTool.in(directory.resolve("tool"));
    for (var command : new String[] {"preview", "explain"}) {
      var result = tool.run(command, kiosk.pidOfJvm());
      assertThat(result.exit()).isEqualTo(1);
      assertThat(result.out() + result.err()).contains("the JVM is short of " + resource);
    }
    assertThat(tool.succeed("optout %s", kiosk.pidOfJvm()))
        .contains("You have opted out: the server sends nothing");
  }

  private JavaCommand command(String settings) throws IOException {
    receiver = new Receiver();
    var profile = Files.writeString(directory.resolve("kiosk.json"), KIOSK);
    return new JavaCommand(directory)
        .agent(settings + ",profiles=" + profile + ",endpoint=" + receiver.url());
  }

  private void start(JavaCommand command) throws IOException {
    var classes = ClientSources.compile(Built.jdk(), ".", "commands/Kiosk.java", directory);
    kiosk = command.main(classes.toString(), "kiosk.Kiosk").start();
    kiosk.awaitOnConsole("collects usage data");
  }

  private void say(String line) throws IOException {
    kiosk.say(line);
    kiosk.awaitOnConsole("done: " + line);
  }
}
