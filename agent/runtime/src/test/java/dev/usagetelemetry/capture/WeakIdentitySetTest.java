package dev.usagetelemetry.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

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
    assertThat(set.living()).hasSize(2);
    set.remove(one);
    assertThat(set.living()).hasSize(1).allMatch(living -> living == two);
    assertThat(set.contains(two)).isTrue();
    assertThat(set.contains(one)).isFalse();
  }

  @Test
  void gives_up_if_there_are_too_many_objects() {
    var objects = new ArrayList<Object>();
    for (var i = 0; i < WeakIdentitySet.MOST; i++) {
      objects.add(new Hostile());
      set.add(objects.get(i));
    }
    assertThat(set.living()).hasSize(WeakIdentitySet.MOST);
    set.add(new Hostile());
    assertThat(set.isFull()).isTrue();
    assertThat(set.living()).isEmpty();
    set.add(objects.get(0));
    assertThat(set.living()).isEmpty();
  }

  @Test
  void drops_garbage_collected_objects() {
    var kept = new Hostile();
    set.add(kept);
    set.add(new Hostile());
    await()
        .until(
            () -> {
              System.gc();
              return set.living().size() == 1;
            });
    assertThat(set.living().get(0)).isSameAs(kept);
  }
}
