package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Hook;
import java.util.EventObject;
import org.junit.jupiter.api.Test;

/** Several instances of one server in a JVM, with {@code "keep": "first"}. */
class ServerQueueTest {

  private static final Hook STARTED =
      OneServer.profile(
              """
              "capture": { "server": { "on": "exit of a.B.c()", "keep": "first", "means": "started" } }
              """)
          .hooks()
          .get(0);

  private final CapturedObjects captured = new CapturedObjects();
  private final Object first = new Object();
  private final Object second = new Object();
  private final Object third = Thread.currentThread();

  @Test
  void the_first_stays_while_later_ones_start_and_stop() {
    start(first, second, third);

    assertThat(captured.holds("server", third)).isTrue();
    assertThat(runsAfterStopOf(third)).isTrue();
    assertThat(runsAfterStopOf(second)).isTrue();
    assertThat(captured.get("server")).isSameAs(first);
    assertThat(runsAfterStopOf(first)).isFalse();
  }

  @Test
  void the_oldest_of_the_others_takes_over_and_is_read_through_its_own_class() {
    start(first, third, third, second);

    assertThat(captured.hostClass()).isEqualTo(Object.class);
    assertThat(runsAfterStopOf(first)).isTrue();
    assertThat(captured.get("server")).isSameAs(third);
    assertThat(captured.hostClass()).isEqualTo(third.getClass());
    assertThat(runsAfterStopOf(third)).isTrue();
    assertThat(runsAfterStopOf(second)).isFalse();
  }

  @Test
  void a_start_after_the_stop_replaces_the_first_although_it_is_still_there() {
    start(first);
    runsAfterStopOf(first);
    start(second);

    assertThat(captured.get("server")).isSameAs(second);
  }

  @Test
  void the_stop_of_one_that_never_started_is_none_and_one_that_names_no_server_stops_all() {
    start(first, third);

    assertThat(runsAfterStopOf(second)).isTrue();
    assertThat(runsAfterStopOf("a launcher")).isFalse();
    assertThat(captured.holds("server", third)).isFalse();
  }

  @Test
  void a_hook_can_take_the_source_of_an_event() {
    assertThat(HookedFields.read(new EventObject(first), "source", type -> {})).isSameAs(first);
    assertThat(HookedFields.read(this, "source", type -> {})).isNull();
  }

  private void start(Object... servers) {
    for (var server : servers) {
      captured.keep(STARTED, server.getClass(), server);
      captured.run().start(System.nanoTime(), System.nanoTime());
    }
  }

  private boolean runsAfterStopOf(Object server) {
    captured.run().stop(server);
    return captured.run().isRunning();
  }
}
