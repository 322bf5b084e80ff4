package dev.usagetelemetry.reflect;

import java.util.Collection;
import java.util.Map;

/**
 * Turns a value of the server into a text. The text is unfiltered: {@code report.Gate} decides what
 * may be sent.
 */
public final class Texts {

  private static final int MAX_ELEMENTS = 100;

  private Texts() {}

  /**
   * Returns the text that a profile's author would write for this value, to be compared or mapped
   * to a token. The text of a class is its name.
   *
   * @throws ReadingFailed for a container, an address or an object without a {@code toString} of
   *     its own. Texts such as {@code [a, b]} and {@code /127.0.0.1} would silently match nothing.
   */
  public static String comparable(Object value) {
    if (value instanceof String text) {
      return text;
    } else if (value instanceof Enum<?> constant) {
      return constant.name();
    } else if (value instanceof Class<?> type) {
      return type.getName();
    } else if (isContainer(value)) {
      throw ReadingFailed.incomparable(value, "one text");
    } else if (isAddress(value.getClass().getName())) {
      throw ReadingFailed.incomparable(value, "a text");
    }
    var text = identifying(value);
    // Some iterables are one value, such as a path. The others print their elements in brackets.
    if (value instanceof Iterable<?> && text.startsWith("[")) {
      throw ReadingFailed.incomparable(value, "one text");
    }
    return text;
  }

  /**
   * Returns a text that is the same for the same value in every JVM, as an id needs it.
   *
   * @throws ReadingFailed for an object without a {@code toString} of its own, such as an array
   */
  public static String identifying(Object value) {
    var text = printed(value);
    if (isDefault(text, value)) {
      throw ReadingFailed.incomparable(value, "a value with a text");
    }
    return text;
  }

  /**
   * Returns the name of an enum constant, or else the result of {@code toString}.
   *
   * @throws ReadingFailed for a collection or map with over 100 or with nested elements, whose text
   *     may be larger than the server's heap
   */
  public static String printed(Object value) {
    if (value instanceof Enum<?> constant) {
      return constant.name();
    }
    var elements = Comparing.elements(value);
    if (elements.size() > MAX_ELEMENTS) {
      throw new ReadingFailed("has too many elements to be read as one text");
    }
    for (var element : elements) {
      if (!Comparing.elements(element).isEmpty()) {
        throw new ReadingFailed("has nested elements, and cannot be read as one text");
      }
    }
    return String.valueOf(value);
  }

  /** Returns whether a value's text is that of {@code Object.toString}: a class and a hash code. */
  public static boolean isDefault(String text, Object value) {
    var className = value.getClass().getName();
    return text.startsWith("@", className.length())
        && text.equals(className + "@" + Integer.toHexString(value.hashCode()));
  }

  public static boolean isAddress(String className) {
    return className.startsWith("java.net.Inet");
  }

  static boolean isContainer(Object value) {
    return value instanceof ManyValues
        || value instanceof Collection<?>
        || value instanceof Map<?, ?>
        || value.getClass().isArray()
        || value.getClass().getName().startsWith("scala.collection.");
  }
}
