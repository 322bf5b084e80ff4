package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.reflect.ManyValues;
import org.jspecify.annotations.Nullable;

/**
 * {@code "keep": "all"}: an object stays until its {@code until} hook fires or it is gone.
 *
 * <p>A set of servers also keeps the server that started last. If that server is gone although no
 * stop was seen, the empty set counts as gone: a program may drop its server's object and serve on.
 */
final class SetCapture extends Capture {

  final WeakIdentitySet objects = new WeakIdentitySet();

  static Capture create() {
    return new SetCapture();
  }

  @Override
  boolean keep(Hook hook, Class<?> woven, Object object) {
    if (hook.effect() == Hook.Effect.DROP) {
      objects.remove(object);
      kept = null;
    } else {
      objects.add(object);
      if (hook.meaning() == Hook.Meaning.STARTED) {
        kept = new CapturedObject(object);
      }
    }
    return false;
  }

  @Override
  @Nullable Object read() {
    var alive = objects.liveElements();
    var isLost = alive.isEmpty() && (objects.isFull() || super.findGone() != null);
    return isLost ? null : new ManyValues(alive);
  }

  @Override
  @Nullable CapturedObject findGone() {
    return objects.liveElements().isEmpty() ? super.findGone() : null;
  }
}
