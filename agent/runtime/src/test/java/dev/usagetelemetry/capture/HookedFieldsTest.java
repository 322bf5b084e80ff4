package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Tests what a hook reads on the server's own thread. */
@SuppressWarnings({"UnusedVariable", "unused"}) // read by reflection
class HookedFieldsTest {

  /** A server's own future: any of its methods may wait. */
  private static final class OwnFuture extends FutureTask<String> {
    private boolean asked;

    OwnFuture() {
      super(() -> "late");
    }

    @Override
    public boolean isDone() {
      asked = true;
      return super.isDone();
    }
  }

  private final OwnFuture future = new OwnFuture();
  private final AtomicReference<Optional<Future<String>>> ready =
      new AtomicReference<>(Optional.of(future));

  @Test
  void unwraps_jdk_boxes_and_asks_nothing_of_the_servers_future_inside() {
    assertThat(HookedFields.read(this, "ready", type -> {})).isSameAs(future);
    assertThat(future.asked).isFalse();
  }
}
