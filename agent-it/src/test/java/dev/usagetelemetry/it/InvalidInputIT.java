package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.host.EmbeddedServer;
import dev.usagetelemetry.it.host.EventStore;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With wrong settings or profiles, the server starts and serves, and the agent prints one line. */
@Tag("full")
class InvalidInputIT {

  private static final String OFF = "Usage telemetry stays off: ";

  @TempDir Path directory;

  /** {@code SettingFaultsIT} has the other ways to get a setting wrong. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "endpoint=https://user:secret@example.com/",
        "profiles=/there/is/no/such/file.json",
        "config=/there/is/no/such/file.properties",
        "interval=-PT1H",
      })
  void stays_off_and_prints_one_line_for_a_bad_setting(String setting) throws Exception {
    var store = new EventStore(directory);
    var command = store.command(setting);
    // An argument takes precedence over a variable.
    command.variable("USAGE_TELEMETRY_PROFILES", EventStore.profile().toString());
    try (var process = store.start(command)) {
      var lines = ownLines(process);
      assertThat(lines).startsWith(OFF).doesNotContain("secret", "/there/is").hasLineCount(1);
      assertServesAndStops(process);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"first-report=soon", "endpoint=:::", "console=perhaps"})
  void reports_an_invalid_value_in_servers_but_not_in_tools(String setting) throws Exception {
    var tool = new JavaCommand(directory).example("HelloWorld").agent(setting).run();
    assertThat(tool.errOfTheProgram()).isEmpty();
    var server = new EmbeddedServer(directory);
    try (var process = server.start(server.command(setting))) {
      process.awaitOnConsole(OFF + "setting ");
      assertThat(process.err().lines().filter(line -> line.startsWith("Usage telemetry")))
          .hasSize(1)
          .allMatch(line -> line.startsWith(OFF + "setting "));
    }
  }

  @Test
  void reports_a_misspelled_key_even_in_tools() throws Exception {
    var tool = new JavaCommand(directory).example("HelloWorld").agent("profile=/a.json").run();
    assertThat(tool.errOfTheProgram()).startsWith(OFF).contains("profile").hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          not JSON at all                                 | bad.json:1:
          {                                               | bad.json:1:
          {"id": "x", "prodcut": "X"}                     | did you mean "product"?
          {"id": "x", "product": "X", "capture": {}}      | bad.json:1:
          """)
  void prints_one_line_that_locates_a_profile_error(String content, String said) throws Exception {
    var profile = Files.writeString(directory.resolve("bad.json"), content);
    var store = new EventStore(directory);
    try (var process = store.start(store.command("profiles=" + profile))) {
      assertThat(ownLines(process)).startsWith(OFF).contains(said).hasLineCount(1);
      assertServesAndStops(process);
    }
  }

  @Test
  void prints_nothing_if_the_hooked_class_does_not_exist() throws Exception {
    var profile = profile("com.example.NoSuch.start()", "1");
    var store = new EventStore(directory);
    try (var process = store.start(store.command("first-report=PT0.1S,profiles=" + profile))) {
      assertServesAndStops(process);
      assertThat(ownLines(process)).isEmpty();
      assertThat(store.log()).doesNotContain("elemetry");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node.database.scavenger().bytesFreed()         | bad.value (node.database.scavenger().bytesFreed() threw java.lang.IllegalStateException)
          node.database.scavenger().bytesFreedInTheEnd() | bad (took too long)
          node.name                                      | bad.value (was java.lang.String, not a whole number)
          """)
  void omits_a_failing_field_each_time_and_logs_why(String path, String said) throws Exception {
    var profile = profile("com.example.eventstore.Node.onStart()", path);
    var store = new EventStore(directory);
    var command = store.command("first-report=PT0.1S,interval=PT1S,profiles=" + profile);
    var hangs = said.contains("took too long");
    try (var process = store.start(hangs ? command.withRealTimeouts() : command)) {
      var leftOut = "Usage telemetry: left out because they could not be read: " + said + "\n";
      awaitLog(store, leftOut);
      Wait.until(
          "the second cycle", () -> store.log().contains("\"good\": 29") && isLoggedTwice(store));
      assertThat(store.log()).doesNotContain("\"value\"", "\tat ");
      assertServesAndStops(process);
    }
  }

  /** The second cycle does not retry a reading that hangs, and gives that as the reason. */
  private static boolean isLoggedTwice(EventStore store) throws IOException {
    return store.log().split("Usage telemetry: left out", -1).length > 2;
  }

  private Path profile(String hook, String number) throws IOException {
    return Files.writeString(
        directory.resolve("profile.json"),
        """
        {
          "id": "bad-paths",
          "product": "X",
          "log": "jul",
          "capture": { "node": { "on": "exit of %s", "means": "started" } },
          "message": {
            "bad": { "value": { "number": "%s" }, "good": { "number": "1" } },
            "database": { "good": { "number": "node.database.epochs.lastEpochNumber()" } }
          }
        }
        """
            .formatted(hook, number));
  }

  private static String ownLines(JavaProcess process) {
    return process
        .err()
        .lines()
        .filter(line -> !line.startsWith("Picked up JAVA_TOOL_OPTIONS: "))
        .reduce("", (all, line) -> all.isEmpty() ? line : all + "\n" + line);
  }

  private static void awaitLog(EventStore store, String text) {
    Wait.until(text, () -> store.log().contains(text));
  }

  private static void assertServesAndStops(JavaProcess process) throws IOException {
    process.say("project start another");
    process.awaitOnConsole("done");
    process.say("stop");
    assertThat(process.awaitExit()).isZero();
  }
}
