package dev.usagetelemetry.instrument;

import org.jspecify.annotations.Nullable;

/**
 * Converts a value of the host application to the text that a hook compares. Runs on the server's
 * own thread.
 */
public final class HostText {

  /**
   * Guards against recursion: set during the {@code toString()} of a host object, which may run a
   * hooked method.
   */
  private static final ThreadLocal<Boolean> ASKING = new ThreadLocal<>();

  private HostText() {}

  /**
   * Returns the name of an enum constant, or else {@code String.valueOf(value)}. If a host object's
   * {@code toString()} leads back here, a second such object yields an empty text, to avoid
   * recursion.
   */
  public static String of(@Nullable Object value) {
    if (value instanceof Enum<?> constant) {
      return constant.name();
    } else if (value instanceof String text) {
      return text;
    } else if (value instanceof Boolean flag) {
      return flag.toString();
    } else if (ASKING.get() != null) {
      return "";
    }
    ASKING.set(true);
    try {
      return String.valueOf(value);
    } finally {
      ASKING.remove();
    }
  }
}
