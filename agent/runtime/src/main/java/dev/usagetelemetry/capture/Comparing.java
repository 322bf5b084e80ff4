package dev.usagetelemetry.capture;

import java.net.URL;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

final class Comparing {

  private static final int MAX_ELEMENTS_IN_TEXT = 100;

  private Comparing() {}

  /**
   * Returns whether two values are equal. Numbers, durations and instants are compared by numeric
   * value, whatever their types. If either value is a string or has a URL, their texts are
   * compared. All else uses {@code equals}.
   */
  static boolean equal(Object one, Object other) {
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
   * Returns whether a value is a URL, or a container with a URL directly in it. Such values must
   * not be compared with {@code equals}, for which the JDK looks up their hosts in the DNS.
   */
  static boolean hasUrl(@Nullable Object value) {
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
   * Returns the text by which a profile compares a value: the name of an enum constant, or the
   * result of {@code toString}. Only {@code report.Gate} decides what of it may be sent.
   *
   * @throws ReadingFailed if it is a container of many or nested elements, whose text may be larger
   *     than the server's heap
   */
  static String text(Object value) {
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
  static int order(Object one, Object other) {
    var a = Numbers.of(one);
    var b = Numbers.of(other);
    if (a != null && b != null) {
      return Numbers.compare(a, b);
    }
    throw ReadingFailed.wrongType(a == null ? one : other, "a number");
  }
}
