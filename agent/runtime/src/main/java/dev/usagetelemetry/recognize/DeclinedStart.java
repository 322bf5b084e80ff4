package dev.usagetelemetry.recognize;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.model.Hook;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * A call of the method whose entry means "started", which the hook's condition has not accepted. A
 * framework declines an application without a port, since its runner may be a whole tool. If a
 * policy labels the process as a service and the method has not returned, the runner is the
 * service.
 */
public final class DeclinedStart {
  private final Hook hook;
  private final WeakReference<Class<?>> host;
  private final WeakReference<@Nullable Object> captured;
  private final WeakReference<Thread> thread = new WeakReference<>(Thread.currentThread());
  private final long nanos = System.nanoTime();

  /** Create it on the thread that has entered the method. */
  public DeclinedStart(Hook hook, Class<?> host, @Nullable Object captured) {
    this.hook = hook;
    this.host = new WeakReference<>(host);
    this.captured = new WeakReference<>(captured);
  }

  Hook hook() {
    return hook;
  }

  /** When the method was entered, as a value of {@link System#nanoTime}. */
  long nanos() {
    return nanos;
  }

  /** Whether the thread is still inside the method. */
  boolean goesOn() {
    var caller = thread.get();
    for (var frame : caller == null ? new StackTraceElement[0] : caller.getStackTrace()) {
      if (frame.getClassName().equals(hook.className())
          && frame.getMethodName().equals(hook.method())) {
        return true;
      }
    }
    return false;
  }

  /** Keeps what the hook would have kept. */
  void keepIn(CapturedObjects objects) {
    var woven = host.get();
    if (woven != null) {
      objects.keep(hook, woven, captured.get());
    }
  }
}
