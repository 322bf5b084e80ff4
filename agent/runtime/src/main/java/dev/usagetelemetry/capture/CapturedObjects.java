package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Capture}s of one profile, each under its name (its slot). Apart from small values such
 * as numbers, they refer to their objects weakly; {@link Retention} decides which are kept alive.
 *
 * <p>The server's threads write here, and the agent's threads read.
 */
public final class CapturedObjects {

  private final Map<String, Capture> captures;

  /** Why the value of a capture or a counter is unknown, for each name whose hook has failed. */
  private final Map<String, String> unknown;

  private final ServerRun run;
  private final HostClass host;
  private final ServerQueue queue;

  public CapturedObjects() {
    captures = new ConcurrentHashMap<>();
    unknown = new ConcurrentHashMap<>(0);
    run = new ServerRun(this);
    host = new HostClass(new LoadersInUse(), null);
    queue = new ServerQueue(host);
  }

  /**
   * Creates a view of the same captured objects that looks up classes and resources through the
   * class loader of {@code woven}, one application's copy of a hooked class.
   */
  public CapturedObjects(CapturedObjects all, Class<?> woven) {
    captures = all.captures;
    unknown = all.unknown;
    run = all.run;
    host = new HostClass(all.loaders(), woven);
    queue = all.queue;
  }

  public ServerRun run() {
    return run;
  }

  ServerQueue queue() {
    return queue;
  }

  Collection<Capture> captures() {
    return captures.values();
  }

  public void keep(Hook hook, Class<?> woven, @Nullable Object object) {
    var isQueued = object != null && isOldestServer(hook);
    host.recordHook(woven, isQueued ? Meaning.NOTHING : hook.meaning());
    if (object != null && isQueued) {
      queue.add(captureOf(hook), woven, object);
    } else if (object != null) {
      keepObject(hook, woven, object);
    }
  }

  /** Stores an object, without taking the hook's class for the server's. */
  public void keepObject(Hook hook, Class<?> woven, Object object) {
    if (captureOf(hook).keep(hook, woven, object)) {
      unknown.remove(hook.slot());
    }
  }

  private static boolean isOldestServer(Hook hook) {
    return hook.meaning() == Meaning.STARTED && hook.effect() == Effect.KEEP_FIRST;
  }

  private Capture captureOf(Hook hook) {
    var known = captures.get(hook.slot());
    if (known != null) {
      return known;
    }
    Capture fresh;
    if (hook.effect() == Effect.KEEP_LATEST || isOldestServer(hook)) {
      fresh = new LatestCapture();
    } else if (hook.effect() == Effect.KEEP_FIRST) {
      fresh = new FirstCapture(run);
    } else {
      fresh = hook.effect() == Effect.KEEP_SETTLED ? new SettledCapture(run) : new SetCapture();
    }
    known = captures.putIfAbsent(hook.slot(), fresh);
    return known == null ? fresh : known;
  }

  /** Returns what a settled capture has seen; null for nothing, and for any other capture. */
  public @Nullable SettledCapture settled(String slot) {
    return captures.get(slot) instanceof SettledCapture capture ? capture : null;
  }

  private @Nullable WeakIdentitySet set(String slot) {
    return captures.get(slot) instanceof SetCapture capture ? capture.objects : null;
  }

  /** Returns whether a settled capture is unknown, since a further object came after the start. */
  public boolean isAmbiguous(String slot) {
    return captures.get(slot) instanceof SettledCapture capture && capture.isUnknown();
  }

  /** Returns whether the server may use an object that this capture has seen but not kept. */
  public boolean isInDoubt(String slot) {
    var capture = captures.get(slot);
    return capture != null && capture.isInDoubt();
  }

  /** Returns whether {@code until} has fired for an object that this set did not have. */
  public boolean hasMissedRemoval(String slot) {
    var set = set(slot);
    return set != null && set.hasMissedRemoval();
  }

  /** Returns whether the set with this name has an element. */
  boolean hasAny(String slot) {
    var set = set(slot);
    return set != null && !set.isEmpty();
  }

  /**
   * Records that a hook could not provide the captured object or the counter with this name, so
   * that its value is unknown rather than absent or zero.
   */
  public void recordUnknown(String slot, String why) {
    unknown.put(slot, why);
  }

  /**
   * Returns why the captured object or the counter with this name is unknown; null if no failure is
   * recorded for it.
   */
  public @Nullable String whyUnknown(String slot) {
    return unknown.get(slot);
  }

  /**
   * Returns the objects that were captured under this name with {@code "keep": "all"} and have not
   * been garbage collected.
   */
  public List<Object> all(String slot) {
    var set = set(slot);
    return set == null ? List.of() : set.liveElements();
  }

  /**
   * Returns the object captured under this name, or a {@code ManyValues} for a set of objects; null
   * if nothing was captured or it is lost, as by garbage collection.
   */
  public @Nullable Object get(String slot) {
    var capture = captures.get(slot);
    return capture == null ? null : capture.read();
  }

  /** Returns whether this capture has lost its objects: they are gone, or they were too many. */
  public boolean isGone(String slot) {
    return isFull(slot) || findGoneObject(slot) != null;
  }

  /**
   * Returns whether too many objects were captured under this name, so that all were dropped and
   * their number is unknown.
   */
  public boolean isFull(String slot) {
    var set = set(slot);
    return set != null && set.isFull();
  }

  /**
   * Returns the entry, with its timestamps, of the object captured under this name if it has been
   * garbage collected; otherwise null.
   */
  public @Nullable CapturedObject findGoneObject(String slot) {
    var capture = captures.get(slot);
    return capture == null ? null : capture.findGone();
  }

  /**
   * Returns whether this very object (by identity) is captured under this name. A server that is
   * queued to take over from the running one counts too.
   */
  public boolean holds(String slot, @Nullable Object object) {
    var capture = captures.get(slot);
    if (capture == null || object == null) {
      return false;
    }
    return capture instanceof SetCapture set
        ? set.objects.contains(object)
        : capture.read() == object || queue.waitsFor(capture, object);
  }

  public LoadersInUse loaders() {
    return host.loaders;
  }

  public @Nullable Class<?> hostClass() {
    return host.get();
  }

  /** Returns whether the server's classes were unloaded, as after an undeployment. */
  public boolean isHostClassGone() {
    return host.isGone();
  }

  /** Returns the server's class loader: null for the boot loader or when nothing was captured. */
  public @Nullable ClassLoader loader() {
    var woven = hostClass();
    return woven == null ? null : woven.getClassLoader();
  }

  /** Returns the single object under this name, without noting that it was seen. */
  public @Nullable Object peek(String slot) {
    var capture = captures.get(slot);
    return capture == null ? null : capture.peek();
  }
}
