package dev.usagetelemetry.instrument;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SignalTest {

  /** Breaks when it is asked for its text. */
  private static final class Hostile {
    @Override
    public String toString() {
      throw new IllegalStateException("never to be shown");
    }
  }

  private final List<@Nullable Object> passed = new ArrayList<>();
  private final Hostile held = new Hostile();

  @Test
  void compares_a_number_as_text() {
    var signal = signal("argument 1 = '2'");
    signal.fireIf(SignalTest.class, "captured", 2);
    signal.fireIf(SignalTest.class, "not this one", 3);
    signal.fireIf(SignalTest.class, "nor this one", null);
    assertThat(passed).containsExactly("captured");
  }

  @Test
  void recognizes_a_captured_object_without_calling_it() {
    var signal = signal("argument 1 = server");
    signal.fireIf(SignalTest.class, "captured", held);
    signal.fireIf(SignalTest.class, "not this one", new Hostile());
    signal.fireIf(SignalTest.class, "nor this one", null);
    assertThat(passed).containsExactly("captured");
  }

  @Test
  void an_object_is_compared_by_its_text_even_if_that_runs_the_hooked_method_again() {
    var signal = signal("argument 1 = 'ready'");
    var state =
        new Object() {
          @Override
          public String toString() {
            signal.fireIf(SignalTest.class, "not this one", this);
            return "ready";
          }
        };
    signal.fireIf(SignalTest.class, "captured", state);
    assertThat(passed).containsExactly("captured");
  }

  @Test
  void fields_of_a_value_are_read_before_it_is_compared() {
    var signal = signal("argument 1.options.mode = 'options.mode of x'");
    signal.fireIf(SignalTest.class, "captured", "x");
    signal.fireIf(SignalTest.class, "not this one", "y");
    assertThat(passed).containsExactly("captured");
  }

  @Test
  void fires_when_a_future_completes() {
    var future = new CompletableFuture<String>();
    var signal = signal("return completes");
    signal.fireIf(SignalTest.class, "captured", future);
    signal.fireIf(SignalTest.class, future, future);
    assertThat(passed).isEmpty();
    future.complete("its value");
    assertThat(passed).containsExactlyInAnyOrder("captured", "its value");
  }

  @Test
  void waits_only_once_for_the_same_future() {
    var future = new CompletableFuture<String>();
    var signal = signal("return completes");
    signal.fireIf(SignalTest.class, "captured", future);
    signal.fireIf(SignalTest.class, "captured", future);
    assertThat(future.getNumberOfDependents()).isEqualTo(1);
    future.complete("its value");
    assertThat(passed).containsExactly("captured");
  }

  @Test
  void does_not_fire_for_a_failed_future_or_another_object() {
    var signal = signal("return completes");
    signal.fireIf(
        SignalTest.class, "captured", CompletableFuture.failedFuture(new IllegalStateException()));
    signal.fireIf(SignalTest.class, "captured", "no future");
    signal.fireIf(SignalTest.class, "captured", null);
    assertThat(passed).isEmpty();
  }

  @Test
  void compares_an_enum_constant_by_its_name() {
    signal("argument 1 = 'ENTRY'").fireIf(SignalTest.class, "captured", Point.ENTRY);
    assertThat(passed).containsExactly("captured");
  }

  private Signal signal(String condition) {
    var captures =
        """
        "capture": {
          "server": { "on": "exit of a.Store.start()", "means": "started" },
          "stopping": { "on": "exit of a.Store.stop(..)", "if": "%s", "means": "stopping" }
        }
        """;
    return new Signal(
        OneServer.profile(captures.formatted(condition)).hooks().get(1), new Receiver());
  }

  private final class Receiver implements SignalReceiver {
    @Override
    public void fired(Hook hook, Class<?> host, @Nullable Object captured) {
      passed.add(captured);
    }

    @Override
    public boolean isCaptured(String profile, String slot, @Nullable Object object) {
      return profile.equals("x") && slot.equals("server") && object == held;
    }

    @Override
    public @Nullable Object read(Hook hook, @Nullable Object value, String fields) {
      return fields + " of " + value;
    }
  }
}
