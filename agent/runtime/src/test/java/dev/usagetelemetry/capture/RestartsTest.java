package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.CopyingLoader;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Profile;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What the agent holds and reads while servers come and go in one JVM. */
class RestartsTest {

  private static final Profile PROFILE =
      OneServer.profile(
          """
          "capture": {
            "server": { "on": "exit of a.B.start()", "means": "started" },
            "listeners": { "on": "exit of a.C.open()", "keep": "all", "until": "entry of a.C.close()", "means": "started" },
            "options": { "on": "construction of a.Options()" },
            "pool": { "on": "construction of a.Pool()", "keep": "first" }
          }
          """);

  private final Class<?> ofPlugIn = new CopyingLoader(null).copy(RetentionTest.Part.class);
  private final CapturedObjects captured = new CapturedObjects();
  private Retention retention = new Retention(() -> new Class<?>[0]);

  RestartsTest() throws Exception {}

  @Test
  void an_object_after_a_restart_replaces_one_that_was_garbage_collected() {
    var old = capture("pool", new Object());
    capture("server", new Object());
    stop();
    capture("server", new Object());
    assertThat(survives(old)).isFalse();

    capture("pool", 4);

    assertThat(captured.get("pool")).isEqualTo(4);
  }

  @Test
  void a_new_server_holds_only_what_was_captured_since_the_stop() {
    var kept = new Object[] {new Object(), new Object()};
    var old = capture("options", kept[0]);
    capture("server", new Object());
    stop();
    var fresh = capture("pool", kept[1]);
    capture("server", new Object());
    assertThat(captured.get("options")).isNotNull();

    kept[0] = null;
    kept[1] = null;

    assertThat(survives(old)).isFalse();
    assertThat(survives(fresh)).isTrue();
  }

  @Test
  void the_same_server_no_longer_holds_what_was_captured_only_before_its_stop() {
    var server = new Object();
    var kept = new Object[] {new Object()};
    var options = capture("options", kept[0]);
    capture("server", server);
    stop();
    capture("server", server);
    assertThat(captured.get("options")).isSameAs(kept[0]);

    kept[0] = null;

    assertThat(survives(options)).isFalse();
  }

  @Test
  void only_a_few_servers_of_a_set_are_held() {
    var servers =
        IntStream.range(0, 100).mapToObj(i -> capture("listeners", new Object())).toList();

    assertThat(survives(servers.get(0))).isTrue();
    assertThat(captured.all("listeners")).hasSizeBetween(2, 10);
  }

  @Test
  void the_last_server_that_leaves_a_set_takes_the_other_objects_along() {
    var options = capture("options", new Object());
    var first = capture("listeners", new Object());
    var second = capture("listeners", new Object());

    close(first);
    assertThat(List.of(survives(first), survives(second), survives(options)))
        .containsExactly(false, true, true);

    close(second);
    assertThat(List.of(survives(second), survives(options))).containsOnly(false);
  }

  @Test
  void a_server_that_only_replaces_its_listener_keeps_its_options() {
    var kept = new Object[] {new Object()};
    var options = capture("options", kept[0]);
    close(capture("listeners", new Object()));
    capture("listeners", new Object());

    kept[0] = null;

    assertThat(survives(options)).isTrue();
  }

  @Test
  void hooks_that_fire_again_list_no_classes_even_beside_a_plug_in() {
    var listings = new AtomicInteger();
    retention =
        new Retention(() -> {
          listings.incrementAndGet();
          return new Class<?>[] {ofPlugIn};
        });
    capture("server", new Object());
    assertThat(listings.getAndSet(0)).isPositive();

    for (var round = 0; round < 3; round++) {
      stop();
      capture("options", new Object());
      capture("server", new Object());
    }

    assertThat(listings).hasValue(0);
  }

  private void stop() {
    captured.run().stop(null);
  }

  private void close(WeakReference<Object> listener) {
    var until = PROFILE.hooks().stream().filter(it -> it.effect() == Hook.Effect.DROP).findAny();
    captured.keep(until.orElseThrow(), RestartsTest.class, listener.get());
    captured.run().leave("listeners", listener.get());
  }

  private WeakReference<Object> capture(String slot, Object object) {
    var hook = PROFILE.hooks().stream().filter(it -> it.slot().equals(slot)).findFirst();
    captured.keep(hook.orElseThrow(), RestartsTest.class, object);
    retention.keep(captured, hook.orElseThrow(), RestartsTest.class, object);
    if (hook.orElseThrow().meaning() == Hook.Meaning.STARTED) {
      captured.run().start(System.nanoTime(), System.nanoTime());
    }
    return new WeakReference<>(object);
  }

  private static boolean survives(Reference<Object> reference) {
    System.gc();
    return reference.get() != null;
  }
}
