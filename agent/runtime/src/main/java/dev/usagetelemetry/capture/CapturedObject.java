package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * One captured object, held weakly. Plain values are held strongly, since nobody else may hold a
 * number that was an argument. It records when the object was captured, last seen, and first found
 * gone. The garbage collector took it between the last two.
 */
final class CapturedObject {

  /** For a text. A longer one may take half of the server's memory. */
  private static final int MAX_LETTERS = 1_000;

  private final WeakReference<Object> object;
  private final @Nullable Object value;
  private final long captured = System.currentTimeMillis();
  private volatile long seen = captured;
  private volatile long foundGone;

  CapturedObject(Object object) {
    this.object = new WeakReference<>(object);
    this.value = isValue(object) ? object : null;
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

  /** In milliseconds since the epoch, like the next two. */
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
