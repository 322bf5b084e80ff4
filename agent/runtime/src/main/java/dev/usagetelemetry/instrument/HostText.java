package dev.usagetelemetry.instrument;

import org.jspecify.annotations.Nullable;

/** The text of a value that a hook compares, on the server's own thread. */
public final class HostText {

  /** Set while an object of the host is asked for its text, which may run a hooked method. */
  private static final ThreadLocal<Boolean> ASKING = new ThreadLocal<>();

  private HostText() {}

  /** The name of an enum constant, or the text of any other value. */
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
