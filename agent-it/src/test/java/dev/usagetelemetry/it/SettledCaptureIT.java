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
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A capture with {@code "keep": "settled"} or {@code "first"} in a running JVM, whose product has
 * its own switch.
 */
@Tag("full")
class SettledCaptureIT {

  private static final String HELD_BACK = "which counts as opted out:";

  @TempDir Path directory;

  @AutoClose private final Receiver vendor = new Receiver();

  SettledCaptureIT() throws IOException {}

  @Test
  void a_further_object_holds_back_the_hosts_messages_even_after_the_products_stop()
      throws Exception {
    try (var arcade = start()) {
      arcade.say("open on start");
      vendor.awaitAny();

      arcade.say("off stop");
      arcade.awaitOnConsole("did stop");

      assertNothingMoreArrives(arcade);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"on generated-off open start", "generated-off open start"})
  void nothing_is_sent_if_the_switch_may_be_in_a_proxy(String words) throws Exception {
    try (var arcade = start()) {
      arcade.say(words);

      arcade.awaitOnConsole("may be in a proxy");
      arcade.awaitOnConsole(HELD_BACK);
      assertThat(vendor.bodies()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop start off", "start off"})
  void settings_that_a_first_capture_passes_over_at_a_restart_hold_back_the_messages(String restart)
      throws Exception {
    try (var arcade = start("\"keep\": \"first\"")) {
      arcade.say("open on start on");
      vendor.awaitAny();

      arcade.say(restart);

      arcade.awaitOnConsole("or a further object");
      assertNothingMoreArrives(arcade);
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
  private void assertNothingMoreArrives(JavaProcess arcade) {
    arcade.awaitOnConsole(HELD_BACK);
    var arrived = vendor.bodies().size();
    var parts = arcade.console().split(HELD_BACK, -1).length;
    Wait.until(() -> arcade.console().split(HELD_BACK, -1).length > parts + 2);
    assertThat(vendor.bodies()).hasSize(arrived);
  }

  private JavaProcess start() throws Exception {
    return start("\"keep\": \"settled\", \"after\": \"engine\"");
  }

  private JavaProcess start(String keep) throws Exception {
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
    var settings = "profiles=profiles,first-report=1s,interval=1s,endpoint=" + vendor.url();
    // With this much room, no garbage collection comes before the test asks for one.
    return new JavaCommand(directory)
        .option("-Xmn128m")
        .agent(settings)
        .main(program.toString(), "Arcade")
        .start();
  }
}
