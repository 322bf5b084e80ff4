package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook.Meaning;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * The instrumented class through whose loader the agent looks up a server's classes and resources.
 * That is the class that signaled the start and, until then, the class whose hook fired last. In a
 * short profile, the first of the product's classes stands for the server, or that class in a newer
 * war.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class HostClass {

  final LoadersInUse loaders;
  private volatile @Nullable WeakReference<Class<?>> latest;
  private volatile @Nullable WeakReference<Class<?>> started;
  private volatile @Nullable String firstPresent;

  HostClass(LoadersInUse loaders, @Nullable Class<?> woven) {
    this.loaders = loaders;
    this.latest = woven == null ? null : new WeakReference<>(woven);
  }

  void recordHook(Class<?> woven, Meaning meaning) {
    var reference = latest;
    var previous = reference == null ? null : reference.get();
    if (previous != woven) {
      if (previous == null || previous.getClassLoader() != woven.getClassLoader()) {
        loaders.recordHookIn(woven);
      }
      reference = new WeakReference<>(woven);
      latest = reference;
    }
    var known = started;
    if (known != reference && (meaning == Meaning.STARTED || meaning == Meaning.PRESENT)) {
      var first = known == null ? null : known.get();
      if (meaning == Meaning.STARTED || first == null || first.getName().equals(woven.getName())) {
        started = reference;
        if (meaning == Meaning.PRESENT && firstPresent == null) {
          firstPresent = woven.getName();
        }
      }
    }
  }

  void recordStart(WeakReference<Class<?>> woven) {
    started = woven;
  }

  /** Returns the name of the first class of a short profile's product; null for other profiles. */
  @Nullable String firstPresent() {
    return firstPresent;
  }

  boolean hasSignaledStart() {
    return started != null && firstPresent == null;
  }

  boolean isGone() {
    return latest != null && get() == null;
  }

  @Nullable Class<?> get() {
    var reference = started == null ? latest : started;
    return reference == null ? null : reference.get();
  }
}
