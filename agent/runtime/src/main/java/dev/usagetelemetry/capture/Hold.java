package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.JvmClasses;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one object alive until it is released, but no longer than a given class lives anyway. The
 * object is in a cell, an array of one element, so that a hot hook can replace it cheaply.
 */
final class Hold {

  private final WeakReference<@Nullable Object[]> cell;

  /**
   * What keeps the cell alive: the cell itself or a soft reference to it or, if the owner can be
   * unloaded, a {@link ClassScopedReference} to one of these.
   */
  private final Object anchor;

  private Hold(@Nullable Object[] cell, Object reference, Class<?> owner) {
    this.cell = new WeakReference<>(cell);
    this.anchor =
        CustomLoaders.isOfTheJvm(owner.getClassLoader())
            ? reference
            : new ClassScopedReference(reference, owner);
  }

  static Hold strongly(Object object, Class<?> owner) {
    var cell = new @Nullable Object[] {object};
    return new Hold(cell, cell, owner);
  }

  /** Holds an object until the JVM would otherwise run out of memory. */
  static Hold softly(Object object, Class<?> owner, JvmClasses jvm) {
    var cell = new @Nullable Object[] {object};
    return new Hold(cell, SoftReferences.withoutExpiry(cell, jvm), owner);
  }

  /** Returns the held object; null once the hold has ended. */
  synchronized @Nullable Object object() {
    var alive = cell.get();
    return alive == null ? null : alive[0];
  }

  /**
   * Holds the object that is now captured under this name instead, and returns false if the hold
   * has ended. The object is fetched under the lock, so that racing hooks leave the latest one.
   */
  synchronized boolean follow(CapturedObjects objects, String slot) {
    var alive = cell.get();
    if (alive != null) {
      alive[0] = objects.peek(slot);
    }
    return alive != null;
  }

  /** Returns an object that keeps a soft hold from ending as long as the caller refers to it. */
  @Nullable Object pin() {
    return cell.get();
  }

  synchronized void release() {
    var alive = cell.get();
    cell.clear();
    if (alive != null) {
      alive[0] = null;
    }
    if (anchor instanceof ClassScopedReference scoped) {
      scoped.clear();
    }
  }
}
