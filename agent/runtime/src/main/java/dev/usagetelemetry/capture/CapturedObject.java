package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * One object that a hook has captured, held weakly. Numbers, booleans, characters and short strings
 * are held strongly, since nobody else may hold a boxed argument. It records when the object was
 * captured, last seen, and first found to be garbage collected.
 */
final class CapturedObject {

  /** A longer string is held only weakly, since it may take half of the server's memory. */
  private static final int MAX_STRONG_TEXT_LENGTH = 1_000;

  private final WeakReference<Object> object;
  private final @Nullable Object value;
  private final long captured = System.currentTimeMillis();
  private volatile long seen = captured;
  private volatile long foundGone;

  CapturedObject(Object object) {
    this.object = new WeakReference<>(object);
    this.value = isValue(object) ? object : null;
  }

  /**
   * Returns the captured object, or null once it has been garbage collected. Updates the times when
   * it was last seen or found gone.
   */
  @Nullable Object object() {
    var alive = value == null ? object.get() : value;
    if (alive != null) {
      seen = System.currentTimeMillis();
    } else if (foundGone == 0) {
      foundGone = System.currentTimeMillis();
    }
    return alive;
  }

  /**
   * Returns whether an object is a small immutable value of a JDK type, which is safe to hold
   * strongly.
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
  long capturedAt() {
    return captured;
  }

  long lastSeenAt() {
    return seen;
  }

  long foundGoneAt() {
    return foundGone;
  }
}
