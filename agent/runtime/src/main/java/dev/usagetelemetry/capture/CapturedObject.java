package dev.usagetelemetry.capture;

import dev.usagetelemetry.model.Hook;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A weak reference to one captured object; {@link Retention} keeps the object alive where that is
 * safe. Plain values are held strongly, since nobody else may hold a number that was an argument.
 * Records when the object was captured, last seen, and first found gone. The garbage collector took
 * the object between the last two times.
 */
final class CapturedObject {

  /** For a text. A longer one may take half of the server's memory. */
  private static final int MAX_LETTERS = 1_000;

  private final WeakReference<Object> object;
  private final @Nullable Object value;
  private final @Nullable WeakReference<Class<?>> owner;
  private final boolean isServer;
  private final long captured = System.currentTimeMillis();
  private volatile long seen = captured;
  private volatile long foundGone;

  /** Call this on the thread on which the hook has fired. */
  CapturedObject(Object object, Hook hook, Class<?> woven) {
    this.object = new WeakReference<>(object);
    this.value = isValue(object) ? object : null;
    this.isServer = hook.meaning() == Hook.Meaning.STARTED;
    var mayBeKept =
        value == null
            && hook.effect() != Hook.Effect.KEEP_ALL
            && hook.meaning() != Hook.Meaning.STOPPING;
    var owningClass = mayBeKept ? ownerOf(object, woven) : null;
    this.owner = owningClass == null ? null : new WeakReference<>(owningClass);
  }

  /**
   * Finds the class whose loader the object may live as long as: the hooked class or the object's
   * class, whichever has the more specific loader.
   *
   * @return null if keeping the object could keep another loader alive. That is so if neither
   *     loader is an ancestor of the other, or if the thread works for an application below them,
   *     as when a web application starts a server from its container's libraries
   */
  private static @Nullable Class<?> ownerOf(Object object, Class<?> woven) {
    var owner = outlives(object.getClass().getClassLoader(), woven) ? woven : object.getClass();
    return outlives(woven.getClassLoader(), owner)
            && outlives(Thread.currentThread().getContextClassLoader(), owner)
        ? owner
        : null;
  }

  /** Whether a loader is the JVM's own, the loader of a class, or one of its ancestors. */
  private static boolean outlives(@Nullable ClassLoader loader, Class<?> type) {
    return loader == null
        || isAtOrAbove(loader, type.getClassLoader())
        || isAtOrAbove(loader, ClassLoader.getSystemClassLoader());
  }

  private static boolean isAtOrAbove(ClassLoader loader, @Nullable ClassLoader child) {
    var at = child;
    while (at != null && at != loader) {
      at = at.getParent();
    }
    return at != null;
  }

  /** The class that may keep the object alive; null if nothing of the agent's may. */
  @Nullable Class<?> owner() {
    return owner == null ? null : owner.get();
  }

  /** Whether its hook means "started". */
  boolean isServer() {
    return isServer;
  }

  /** Null once it is gone. */
  @Nullable Object object() {
    var alive = value == null ? object.get() : value;
    if (alive != null) {
      seen = System.currentTimeMillis();
    } else if (foundGone == 0) {
      foundGone = System.currentTimeMillis();
    }
    return alive;
  }

  /** Whether it is an immutable value of a JDK type. */
  private static boolean isValue(Object object) {
    return object instanceof String text
        ? text.length() <= MAX_LETTERS
        : object instanceof Boolean
            || object instanceof Character
            || (object instanceof Number
                && object instanceof Comparable
                && object.getClass().getClassLoader() == null);
  }

  /** These times in words, in UTC. */
  String describeLifetime() {
    return "captured at "
        + time(captured)
        + ", released since: last seen at "
        + time(seen)
        + ", gone at "
        + time(foundGone)
        + "; the agent holds objects weakly, unless they are single and cannot keep an"
        + " application's classes loaded, so capture one that the server keeps";
  }

  private static String time(long millis) {
    return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
