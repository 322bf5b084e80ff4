package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one name of a profile has captured. Each value of {@code keep} is a subclass, which answers
 * the events of a {@link ServerRun}. The run calls the methods for its events under its lock.
 *
 * <p>A capture is <i>empty</i> until its hook brings an object, which is then <i>kept</i>. A kept
 * object is <i>gone</i> once the garbage collector has taken it. That differs from empty, since
 * only an empty capture says something about the server. A stop empties no capture, because the
 * next server may share the object.
 */
abstract sealed class Capture permits FirstCapture, LatestCapture, SettledCapture, SetCapture {

  volatile @Nullable CapturedObject kept;

  /** The {@link ServerRun#generation} in which a hook last brought the kept object. */
  volatile int generation;

  /** Returns a hook's capture from a concurrent map, to which it is added if it is new. */
  static Capture of(Hook hook, Map<String, Capture> captures, ServerRun run) {
    var known = captures.get(hook.slot());
    if (known != null) {
      return known;
    }
    // With constructors here, the verifier would load each subclass at every start.
    Capture fresh;
    if (hook.effect() == Effect.KEEP_LATEST || isOldestServer(hook)) {
      fresh = new LatestCapture();
    } else if (hook.effect() == Effect.KEEP_FIRST) {
      fresh = FirstCapture.create(run);
    } else {
      fresh =
          hook.effect() == Effect.KEEP_SETTLED ? SettledCapture.create(run) : SetCapture.create();
    }
    known = captures.putIfAbsent(hook.slot(), fresh);
    return known == null ? fresh : known;
  }

  /** Returns whether a {@link ServerQueue} fills this hook's capture. */
  static boolean isOldestServer(Hook hook) {
    return hook.meaning() == Meaning.STARTED && hook.effect() == Effect.KEEP_FIRST;
  }

  /**
   * Takes the object of a hook, on the server's thread.
   *
   * @param woven the instrumented class in which the hook has fired
   * @return whether the object makes up for an earlier one that the hook could not read
   */
  abstract boolean keep(Hook hook, Class<?> woven, Object object);

  /** Returns true if {@link #keep} would not change what a deployment reads. Takes no lock. */
  boolean ignores(Object object) {
    return false;
  }

  /** The server has started, and serves since this value of {@link System#nanoTime}. */
  void started(long since) {}

  /** The server that has served since this value of {@link System#nanoTime} has stopped. */
  void stopped(long since) {}

  /** The next server builds its objects after its start, whatever the last server did. */
  void forgetOrder() {}

  /** The reported server has stopped, and one that ran beside it is reported now. */
  void takenOver() {}

  /** Returns whether the server may use an object that this capture has seen but not kept. */
  boolean isInDoubt() {
    return false;
  }

  /** Returns whether the capture has given up its object, since a further one has come. */
  boolean isUnknown() {
    return false;
  }

  final boolean isKept(Object object) {
    var known = kept;
    return known != null && known.isSameAs(object);
  }

  /** Returns the kept object without noting the time, which would slow down a hook. */
  final @Nullable Object peek() {
    var known = kept;
    return known == null ? null : known.peek();
  }

  @Nullable Object read() {
    var known = kept;
    return known == null ? null : known.object();
  }

  @Nullable CapturedObject findGone() {
    var known = kept;
    return known == null || known.object() != null ? null : known;
  }
}
