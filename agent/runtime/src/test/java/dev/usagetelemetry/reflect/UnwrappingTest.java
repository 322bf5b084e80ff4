package dev.usagetelemetry.reflect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UnwrappingTest {

  @Test
  void returns_the_value_inside_a_wrapper() {
    assertThat(open(Optional.of("x"))).isEqualTo("x");
    assertThat(open(OptionalInt.of(1))).isEqualTo(1);
    assertThat(open(OptionalLong.of(2))).isEqualTo(2L);
    assertThat(open(OptionalDouble.of(0.5))).isEqualTo(0.5);
    assertThat(open(new AtomicBoolean(true))).isEqualTo(true);
    assertThat(open(new AtomicInteger(3))).isEqualTo(3);
    assertThat(open(new AtomicLong(4))).isEqualTo(4L);
    assertThat(open(new AtomicReference<>("y"))).isEqualTo("y");
    assertThat(open(new WeakReference<>("held"))).isEqualTo("held");
    assertThat(open(new SoftReference<>("soft"))).isEqualTo("soft");
    assertThat(open("no box")).isEqualTo("no box");
  }

  @Test
  void an_empty_wrapper_has_no_value() {
    for (var empty :
        List.of(
            Optional.empty(),
            OptionalInt.empty(),
            OptionalLong.empty(),
            OptionalDouble.empty(),
            new AtomicReference<>(),
            new WeakReference<>(null))) {
      assertThat(open(empty)).isNull();
    }
  }

  @Test
  void reads_a_future_only_if_it_has_a_result() {
    var task = new FutureTask<>(() -> "result");
    assertThat(open(task)).isNull();
    task.run();
    assertThat(open(task)).isEqualTo("result");
    assertThat(open(CompletableFuture.completedFuture("done"))).isEqualTo("done");
    assertThat(open(new CompletableFuture<>())).isNull();
    assertThat(open(CompletableFuture.failedFuture(new CancellationException()))).isNull();

    var failed =
        new FutureTask<>(() -> {
          throw new IllegalStateException("on purpose");
        });
    failed.run();
    assertThat(open(failed)).isNull();

    var cancelled = new FutureTask<>(() -> "never");
    cancelled.cancel(false);
    assertThat(open(cancelled)).isNull();
  }

  @Test
  void unwraps_nested_wrappers_up_to_a_limit() {
    assertThat(open(Optional.of(new AtomicReference<>(CompletableFuture.completedFuture(1)))))
        .isEqualTo(1);
    var one = new AtomicReference<Object>();
    var two = new AtomicReference<Object>(one);
    one.set(two);
    assertThatThrownBy(() -> open(one)).isInstanceOf(ReadingFailed.class);
  }

  private static @Nullable Object open(Object box) {
    return Unwrapping.unwrap(box, new Members(type -> {}));
  }
}
