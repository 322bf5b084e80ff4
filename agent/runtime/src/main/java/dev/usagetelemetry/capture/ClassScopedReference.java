package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;

/**
 * Keeps an object alive only as long as a class lives. A {@link ClassValue} stores the object in
 * the class itself, so an undeployed application is collected together with it.
 */
final class ClassScopedReference extends ClassValue<Object[]> {

  private final WeakReference<Class<?>> owner;

  ClassScopedReference(Object object, Class<?> owner) {
    this.owner = new WeakReference<>(owner);
    get(owner)[0] = object;
  }

  @Override
  protected Object[] computeValue(Class<?> type) {
    return new Object[1];
  }

  void clear() {
    var alive = owner.get();
    if (alive != null) {
      remove(alive);
    }
  }
}
