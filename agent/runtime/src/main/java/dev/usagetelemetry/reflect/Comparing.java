package dev.usagetelemetry.reflect;

import java.net.URL;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

public final class Comparing {

  private static final int MAX_ELEMENTS_IN_TEXT = 100;

  private Comparing() {}

  /**
   * Returns whether two values are equal for a profile's expression. Numbers, durations and
   * instants are compared numerically, the last two in seconds. If either value is a string or
   * holds a URL, their texts are compared.
   */
  public static boolean equal(Object one, Object other) {
    var a = Numbers.of(one);
    var b = Numbers.of(other);
    if (a != null && b != null) {
      return Numbers.compare(a, b) == 0;
    }
    if (one instanceof String || other instanceof String) {
      return text(one).equals(text(other));
    }
    return (hasUrl(one) || hasUrl(other)) ? text(one).equals(text(other)) : one.equals(other);
  }

  /**
   * Returns whether a value is a URL, or has one directly among its elements (of a map, its
   * values). {@code equals} must be avoided then, since it looks up the URL's host in the DNS.
   */
  public static boolean hasUrl(@Nullable Object value) {
    if (value instanceof URL) {
      return true;
    }
    for (var element : elements(value)) {
      ReadingFailed.throwIfCancelled();
      if (element instanceof URL) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the name of an enum constant, or else the result of {@code toString}. The text is
   * unfiltered: {@code report.Gate} decides what may be sent.
   *
   * @throws ReadingFailed for a collection or map with over 100 or with nested elements, whose text
   *     may be larger than the server's heap
   */
  public static String text(Object value) {
    if (value instanceof Enum<?> constant) {
      return constant.name();
    }
    var elements = elements(value);
    if (elements.size() > MAX_ELEMENTS_IN_TEXT) {
      throw new ReadingFailed("has too many elements to be read as one text");
    }
    for (var element : elements) {
      if (!elements(element).isEmpty()) {
        throw new ReadingFailed("has nested elements, and cannot be read as one text");
      }
    }
    return String.valueOf(value);
  }

  private static Collection<?> elements(@Nullable Object value) {
    if (value instanceof ManyValues many) {
      return many.items();
    } else if (value instanceof Map<?, ?> map) {
      return map.values();
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return Arrays.asList(entry.getKey(), entry.getValue());
    }
    return value instanceof Collection<?> elements ? elements : List.of();
  }

  /**
   * Compares two numbers, with a negative result if the first is less. A duration or an instant
   * counts as its seconds; any other value fails.
   */
  public static int order(Object one, Object other) {
    var a = Numbers.of(one);
    var b = Numbers.of(other);
    if (a != null && b != null) {
      return Numbers.compare(a, b);
    }
    throw ReadingFailed.wrongType(a == null ? one : other, "a number");
  }
}
