package dev.usagetelemetry.recognize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.Wait;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Hook;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerTest {

  private final Server server = new Server("x");

  @Test
  void tracks_the_state_of_each_hook() {
    var hooks =
        hooks(
            """
            "server": { "on": "exit of a.B.start()", "means": "started" },
            "stopping": { "on": "entry of a.B.stop()", "means": "stopping" }
            """);
    assertThat(new HookStates(server).of(hooks.get(0))).isEqualTo("its class is not loaded");
    server.recordPlaced(hooks.get(0));
    assertThat(new HookStates(server).of(hooks.get(0)))
        .isEqualTo("in place, but never called, or it never returned");
    server.acceptSignal(hooks.get(0));
    assertThat(new HookStates(server).of(hooks.get(0))).isEqualTo("has fired");
    server.recordUnavailable(hooks.get(1));
    assertThat(new HookStates(server).of(hooks.get(1))).isEqualTo("this version does not have it");
    assertThat(server.cannotDetectStart()).isFalse();
  }

  @Test
  void tells_which_of_two_hooks_has_fired() {
    var hooks =
        hooks(
            """
            "server": { "on": ["exit of a.B.start()", "entry of a.B.run()"], "means": "started" }
            """);
    hooks.forEach(server::recordPlaced);
    server.acceptSignal(hooks.get(0));
    assertThat(hooks.stream().map(new HookStates(server)::of))
        .containsExactly("has fired", "in place, but never called");
  }

  @Test
  void reports_a_missing_method_even_if_its_capture_has_another_hook() {
    var hooks =
        hooks(
            """
            "server": { "on": "exit of a.B.start()", "means": "started" },
            "jobs": { "on": "construction of a.Job()", "keep": "all",
            "until": "exit of a.Job.nope()" }
            """);
    for (var hook : hooks) {
      if (hook.method().equals("nope")) {
        server.recordUnavailable(hook);
        assertThat(new HookStates(server).of(hook)).isEqualTo("this version does not have it");
      } else {
        server.recordPlaced(hook);
      }
    }
    assertThat(new HookStates(server).missingCaptures(hook -> false)).isEmpty();
  }

  @Test
  void cannot_detect_a_start_if_the_start_method_is_missing() {
    var hooks =
        hooks(
            """
            "server": { "on": "exit of a.B.startUp()", "means": "started" }
            """);
    server.recordUnavailable(hooks.get(0));

    assertThat(server.cannotDetectStart()).isTrue();
    assertThat(server.isSeen()).isFalse();
  }

  @Test
  void ignores_a_dependent_hook_until_the_one_before_it_was_called() {
    var hooks =
        hooks(
            """
            "main": { "on": "entry of a.Main.main()" },
            "server": { "on": "exit of f.B.run()", "after": "main", "means": "started" }
            """);
    server.recordPlaced(hooks.get(1));
    assertThat(server.isSeen()).isFalse();
    assertThat(server.acceptSignal(hooks.get(1))).isFalse();
    server.recordPlaced(hooks.get(0));
    assertThat(server.isSeen()).isTrue();
    assertThat(server.acceptSignal(hooks.get(0))).isTrue();
    assertThat(server.acceptSignal(hooks.get(1))).isTrue();
  }

  @Test
  void remembers_after_a_stop_that_it_has_started() {
    assertThat(server.hasEverStarted()).isFalse();
    server.started();
    server.stopping();
    server.stopping();
    assertThat(server.hasEverStarted()).isTrue();
    var uptime = server.uptimeNanos();
    assertThat(uptime).isNotNegative();
    assertThat(server.uptimeNanos()).isGreaterThanOrEqualTo(uptime);
  }

  @Test
  void only_a_start_after_a_stop_resets_the_uptime() {
    server.started();
    // Long enough to tell two starts apart on any machine.
    long before = Wait.patiently().until(server::uptimeNanos, nanos -> nanos >= 50_000_000);
    server.started();
    assertThat(server.uptimeNanos()).isGreaterThanOrEqualTo(before);

    server.stopping();
    var stoppedAt = System.nanoTime();
    server.started();
    assertThat(server.uptimeNanos()).isBetween(0L, System.nanoTime() - stoppedAt);
  }

  private static List<Hook> hooks(String captures) {
    return OneServer.profile("\"capture\": { %s }".formatted(captures)).hooks();
  }
}
