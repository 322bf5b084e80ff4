package dev.usagetelemetry.instrument;

import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Fires a hook when a future that the hooked method has returned completes normally, on the thread
 * that completes it. Until then, the host application's objects are held weakly.
 *
 * <p>Works only with {@code CompletableFuture}, since the methods of other futures may do anything.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class Completion implements BiConsumer<@Nullable Object, @Nullable Throwable> {

  private final Signal signal;
  private final WeakReference<Class<?>> host;
  private final WeakReference<CompletableFuture<?>> future;
  private final WeakReference<@Nullable Object> captured;
  private final boolean takesValue;

  private Completion(
      Signal signal, Class<?> host, CompletableFuture<?> future, @Nullable Object captured) {
    this.signal = signal;
    this.host = new WeakReference<>(host);
    this.future = new WeakReference<>(future);
    this.captured = new WeakReference<>(captured);
    this.takesValue = captured == future;
  }

  /**
   * Makes a hook fire when {@code returned} completes normally, if that is a {@code
   * CompletableFuture}.
   *
   * @param captured the object that the hook captured; if that is the future, its value is captured
   *     instead
   * @param last the result of the previous call, or null; avoids a second callback for the same
   *     pending future and object
   * @return the new callback, or {@code last} if none was added
   */
  static @Nullable Completion fireWhenComplete(
      @Nullable Object returned,
      Signal signal,
      Class<?> host,
      @Nullable Object captured,
      @Nullable Completion last) {
    if (!(returned instanceof CompletableFuture<?> future)
        || (last != null && !future.isDone() && last.isOf(future, captured))) {
      return last;
    }
    var completion = new Completion(signal, host, future, captured);
    var unused = future.whenComplete(completion);
    return completion;
  }

  /**
   * Returns whether this callback already waits for this future and object. A method may return the
   * same future again and again, and each call would otherwise add a callback.
   */
  private boolean isOf(CompletableFuture<?> future, @Nullable Object captured) {
    return this.future.get() == future && this.captured.get() == captured;
  }

  @Override
  public void accept(@Nullable Object value, @Nullable Throwable failure) {
    var woven = host.get();
    if (failure == null && woven != null) {
      signal.fire(woven, takesValue ? value : captured.get());
    }
  }
}
