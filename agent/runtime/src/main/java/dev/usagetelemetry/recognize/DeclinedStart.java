package dev.usagetelemetry.recognize;

import dev.usagetelemetry.capture.CapturedObjects;
import dev.usagetelemetry.model.Hook;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * A call of a server's start method that the hook's condition has rejected, as for a framework's
 * application without a port, which may be a command-line tool. The start is accepted later if a
 * policy labels the process as a service and the method is still running.
 */
public final class DeclinedStart {
  private final Hook hook;
  private final WeakReference<Class<?>> host;
  private final WeakReference<@Nullable Object> captured;
  private final WeakReference<Thread> thread = new WeakReference<>(Thread.currentThread());
  private final long nanos = System.nanoTime();

  /** Records the call. Must be called on the thread that has entered the method. */
  public DeclinedStart(Hook hook, Class<?> host, @Nullable Object captured) {
    this.hook = hook;
    this.host = new WeakReference<>(host);
    this.captured = new WeakReference<>(captured);
  }

  Hook hook() {
    return hook;
  }

  /** Returns when the method was entered, as a value of {@link System#nanoTime}. */
  long nanos() {
    return nanos;
  }

  /** Returns whether the thread that called the hooked method is still inside it. */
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

  void keepIn(CapturedObjects objects) {
    var woven = host.get();
    if (woven != null) {
      objects.keep(hook, woven, captured.get());
    }
  }
}
