package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.Wait;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@SuppressWarnings("ReferenceEquality") // Asks whether an object is the very same.
class WeakIdentitySetTest {

  /** Claims to equal every other instance, and throws when asked for its hash code. */
  private static final class Hostile {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Hostile;
    }

    @Override
    public int hashCode() {
      throw new IllegalStateException("never to be called");
    }
  }

  private final WeakIdentitySet set = new WeakIdentitySet();

  @Test
  void compares_objects_by_identity() {
    var one = new Hostile();
    var two = new Hostile();
    set.add(one);
    set.add(one);
    set.add(two);
    assertThat(set.liveElements()).hasSize(2);
    set.remove(one);
    assertThat(set.liveElements()).hasSize(1).allMatch(liveElements -> liveElements == two);
    assertThat(set.contains(two)).isTrue();
    assertThat(set.contains(one)).isFalse();
  }

  @Test
  void gives_up_if_there_are_too_many_objects() {
    var objects = new ArrayList<Object>();
    for (var i = 0; i < WeakIdentitySet.MAX_SIZE; i++) {
      objects.add(new Hostile());
      set.add(objects.get(i));
    }
    assertThat(set.liveElements()).hasSize(WeakIdentitySet.MAX_SIZE);
    set.add(new Hostile());
    assertThat(set.isFull()).isTrue();
    assertThat(set.liveElements()).isEmpty();
    set.add(objects.get(0));
    assertThat(set.liveElements()).isEmpty();
  }

  @Test
  void drops_garbage_collected_objects() {
    var kept = new Hostile();
    set.add(kept);
    set.add(new Hostile());
    Wait.patiently()
        .until(() -> {
          System.gc();
          return set.liveElements().size() == 1;
        });
    assertThat(set.liveElements().get(0)).isSameAs(kept);
  }
}
