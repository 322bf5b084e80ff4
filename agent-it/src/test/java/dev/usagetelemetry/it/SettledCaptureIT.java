package dev.usagetelemetry.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Built;
import dev.usagetelemetry.it.endpoint.Receiver;
import dev.usagetelemetry.it.process.AgentTool;
import dev.usagetelemetry.it.process.ClientSources;
import dev.usagetelemetry.it.process.JavaCommand;
import dev.usagetelemetry.it.process.JavaProcess;
import dev.usagetelemetry.it.process.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A capture that sees several objects in a running JVM, whose product has its own switch. */
@Tag("full")
class SettledCaptureIT {

  private static final String HELD_BACK = "which counts as opted out:";
  private static final String OPTED_OUT = "not sent, since you have opted out";

  @TempDir Path directory;

  @AutoClose private final Receiver vendor = new Receiver();

  SettledCaptureIT() throws IOException {}

  @ParameterizedTest
  @CsvSource({
    "settled, kept-off stop",
    "first,   kept-off",
    "first,   stop start kept-off",
    "latest,  kept-off kept-on"
  })
  void the_switch_opts_out_in_settings_that_the_capture_has_not_kept(String keep, String words)
      throws Exception {
    try (var arcade = start("\"keep\": \"" + keep + "\"")) {
      arcade.say("open kept-on start");
      vendor.awaitAny();

      arcade.say(words);

      assertNothingMoreArrives(arcade, OPTED_OUT);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kept-off kept-on start open",
        "on generated-off start open",
        "generated-off start open"
      })
  void neither_later_defaults_nor_a_proxy_hide_a_switch_that_is_off(String words) throws Exception {
    try (var arcade = start()) {
      arcade.say(words);

      arcade.awaitOnConsole(OPTED_OUT);
      assertThat(vendor.bodies()).isEmpty();
    }
  }

  @Test
  void messages_are_sent_if_the_switch_is_on_in_the_further_object_too() throws Exception {
    try (var arcade = start()) {
      arcade.say("kept-on start kept-on open");

      vendor.awaitAny();
      assertThat(arcade.console()).doesNotContain(HELD_BACK);
    }
  }

  @Test
  void a_further_object_that_is_collected_unread_holds_back_the_messages() throws Exception {
    try (var arcade = start("\"keep\": \"settled\"", "1h")) {
      arcade.say("kept-on start open");
      arcade.awaitOnConsole("For more information");

      arcade.say("off collect");
      arcade.awaitOnConsole("options are gone");

      assertThat(AgentTool.in(directory).run("status", arcade.pidOfJvm()).out())
          .contains("opted out");
    }
  }

  @Test
  void messages_are_held_back_while_too_many_objects_are_alive() throws Exception {
    try (var arcade = start("\"keep\": \"first\"")) {
      arcade.say("crowd start open");
      arcade.awaitOnConsole("options has had more than 100 objects at once), " + HELD_BACK);
      assertThat(vendor.bodies()).isEmpty();

      arcade.say("drop-crowd");

      vendor.awaitAny();
    }
  }

  @Test
  void an_early_object_is_held_only_once_the_product_runs() throws Exception {
    try (var arcade = start()) {
      arcade.say("on collect");
      arcade.awaitOnConsole("options are gone");

      arcade.say("on start collect");
      arcade.awaitOnConsole("options are alive");
    }
  }

  @Test
  void explain_names_a_capture_whose_only_object_came_after_the_start() throws Exception {
    try (var arcade = start()) {
      arcade.say("start on");
      arcade.awaitOnConsole("did on");
      vendor.awaitAny();

      var answer = AgentTool.in(directory).run("explain", arcade.pidOfJvm());
      assertThat(answer.out() + answer.err())
          .containsPattern("options:? +has seen no object before the start");
    }
  }

  /** Counts from the first message that is held back, since an earlier one may be on its way. */
  private void assertNothingMoreArrives(JavaProcess arcade, String line) {
    arcade.awaitOnConsole(line);
    var arrived = vendor.bodies().size();
    var parts = arcade.console().split(line, -1).length;
    Wait.until(() -> arcade.console().split(line, -1).length > parts + 2);
    assertThat(vendor.bodies()).hasSize(arrived);
  }

  private JavaProcess start() throws Exception {
    return start("\"keep\": \"settled\", \"after\": \"engine\"");
  }

  private JavaProcess start(String keep) throws Exception {
    return start(keep, "1s");
  }

  private JavaProcess start(String keep, String firstReport) throws Exception {
    var program =
        ClientSources.compile(Built.jdk(), ".", "short/Arcade.java", directory.resolve("classes"));
    var profiles = Files.createDirectory(directory.resolve("profiles"));
    Files.writeString(
        profiles.resolve("arcade.json"),
        """
        { "id": "arcade", "product": "Arcade", "message": {},
          "capture": { "open": { "on": "exit of Arcade.open()", "means": "started" } } }
        """);
    Files.writeString(
        profiles.resolve("engine.json"),
        """
        { "id": "engine", "product": "Engine", "message": {},
          "capture": {
            "engine": { "on": "exit of Engine.start()", "means": "started" },
            "stop": { "on": "entry of Engine.stop()", "means": "stopping" },
            "options": { "on": "construction of Options(..)", %s } },
          "optOut": { "if": "options exists and not options.isStatistics()",
            "setting": "statistics", "wholeJvm": true } }
        """
            .formatted(keep));
    var settings =
        "profiles=profiles,interval=1s,first-report=" + firstReport + ",endpoint=" + vendor.url();
    // With this much room, no garbage collection comes before the test asks for one.
    return new JavaCommand(directory)
        .option("-Xmn128m")
        .agent(settings)
        .main(program.toString(), "Arcade")
        .start();
  }
}
