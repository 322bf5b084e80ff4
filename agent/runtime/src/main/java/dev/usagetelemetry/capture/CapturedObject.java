package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * A weak reference to an object that a hook has captured, with the times when it was captured, last
 * seen and found to be garbage collected. Boxed primitives and short strings are held strongly,
 * since nobody else may refer to them.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
public final class CapturedObject {

  /**
   * A string of more characters than this is held only weakly, since it may take much of the
   * server's memory.
   */
  private static final int MAX_STRONG_TEXT_LENGTH = 1_000;

  private final WeakReference<Object> object;
  private final @Nullable Object value;
  private final long captured = System.currentTimeMillis();
  private volatile long seen;
  private volatile long foundGone;

  CapturedObject(Object object) {
    this.object = new WeakReference<>(object);
    this.value = isValue(object) ? object : null;
  }

  /** Returns the object without noting the time, which would slow down a hook. */
  @Nullable Object peek() {
    return value == null ? object.get() : value;
  }

  /** Returns whether this is the very same object, or an equal number or short string. */
  boolean isSameAs(Object other) {
    return value == null ? object.get() == other : value.equals(other);
  }

  @Nullable Object object() {
    var alive = peek();
    if (alive != null) {
      seen = System.currentTimeMillis();
    } else if (foundGone == 0) {
      foundGone = System.currentTimeMillis();
    }
    return alive;
  }

  /**
   * Returns whether an object is safe to hold strongly: a short string, a boolean, a character or
   * an immutable number of the JDK.
   */
  private static boolean isValue(Object object) {
    return object instanceof String text
        ? text.length() <= MAX_STRONG_TEXT_LENGTH
        : object instanceof Boolean
            || object instanceof Character
            || (object instanceof Number
                && object instanceof Comparable
                && object.getClass().getClassLoader() == null);
  }

  /**
   * Returns when the object was captured. All times of this class are in milliseconds since the
   * epoch.
   */
  public long capturedAt() {
    return captured;
  }

  public long lastSeenAt() {
    return seen == 0 ? captured : seen;
  }

  public long foundGoneAt() {
    return foundGone;
  }
}
