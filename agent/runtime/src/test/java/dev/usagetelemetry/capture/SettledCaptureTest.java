package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.count.Counts;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.expression.Purpose;
import dev.usagetelemetry.expression.Readings;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

/** What a capture with {@code "keep": "settled"} reads, and what the agent holds for it. */
class SettledCaptureTest {

  private static final Profile PROFILE =
      OneServer.profile(
          """
          "capture": {
            "options": { "on": "construction of a.Options()", "keep": "settled" }
          }
          """);

  private final CapturedObjects captured = new CapturedObjects();
  private final Retention retention = new Retention(() -> new Class<?>[0]);

  @Test
  void a_new_object_replaces_the_last_until_the_start() {
    capture(4);
    capture(64);
    setRunning(true);

    assertThat(read("options")).isEqualTo(64);
    assertThat(captured.settled("options").seen())
        .isEqualTo(SettledCapture.Seen.SEVERAL_BEFORE_START);
  }

  @Test
  void a_further_object_after_the_start_makes_the_capture_unknown_and_releases_it() {
    var first = capture(new Object());
    setRunning(true);
    System.gc();
    assertThat(first.get()).isNotNull();

    var second = capture(new Object());
    System.gc();

    assertThat(first.get()).isNull();
    assertThat(second.get()).isNull();
    assertUnknown();
  }

  @Test
  void a_start_that_is_noticed_late_counts_from_when_it_happened() {
    capture(new Object());
    var portOpenedAt = System.nanoTime() - 1;
    var scratch = capture(new Object());

    captured.run().start(System.nanoTime(), portOpenedAt);
    System.gc();

    assertThat(scratch.get()).isNull();
    assertUnknown();
  }

  @Test
  void the_same_object_again_and_a_proxy_do_not_count() {
    var options = new Object();
    capture(options);
    setRunning(true);
    capture(options);
    capture(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {Runnable.class},
            (proxy, method, arguments) -> null));

    assertThat(read("options")).isSameAs(options);
    assertThat(captured.settled("options").seen()).isEqualTo(SettledCapture.Seen.ONE);
  }

  @Test
  void an_equal_number_is_the_same_object() {
    capture(5000);
    setRunning(true);
    capture(5000);

    assertThat(read("options")).isEqualTo(5000);
  }

  @Test
  void the_object_of_the_next_start_is_read_again() {
    capture(64);
    setRunning(true);
    capture(4);
    setRunning(false);
    capture(32);
    setRunning(true);

    assertThat(read("options")).isEqualTo(32);
    assertThat(captured.settled("options").seen()).isEqualTo(SettledCapture.Seen.ONE);
  }

  private void assertUnknown() {
    assertThatThrownBy(() -> read("options exists", "0"))
        .isInstanceOfSatisfying(ReadingFailed.class, it -> assertThat(it.isWithheld()).isTrue());
  }

  private Object read(String... alternatives) {
    return new Readings(
            Purpose.INTERNAL,
            PROFILE.lets(),
            captured,
            Counts.NONE,
            type -> {},
            () -> new Class<?>[0])
        .first(OneServer.alternatives(PROFILE, alternatives), null);
  }

  private void setRunning(boolean isRunning) {
    if (isRunning) {
      captured.run().start(System.nanoTime(), System.nanoTime());
    } else {
      captured.run().stop(null);
    }
  }

  private WeakReference<Object> capture(Object object) {
    var hook = PROFILE.hooks().get(0);
    captured.keep(hook, SettledCaptureTest.class, object);
    retention.keep(captured, hook, SettledCaptureTest.class, object);
    return new WeakReference<>(object);
  }
}
