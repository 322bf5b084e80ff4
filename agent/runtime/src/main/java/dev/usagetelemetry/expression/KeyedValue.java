package dev.usagetelemetry.expression;

import dev.usagetelemetry.reflect.Numbers;
import dev.usagetelemetry.reflect.PureCalls;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Looks up a key from a profile in a map. A text also matches the enum constant of that name, and a
 * number the same number of another type.
 */
final class KeyedValue {

  private KeyedValue() {}

  static @Nullable Object find(Map<?, ?> map, Object key) {
    if (hasOtherKeys(map, key)) {
      return lookedUp(map, key);
    }
    var found = isOrdered(map) ? lookedUp(map, key) : null;
    // Fall back to get() even after a scan of the entries, since a wrapped map may compare keys in
    // its own way, such as ignoring case. Never call it on a LinkedHashMap, which it may reorder.
    return found != null || map instanceof LinkedHashMap ? found : map.get(key);
  }

  /**
   * Returns whether {@code get} might reorder the map: it is a {@code LinkedHashMap}, which may be
   * in access order, or an unmodifiable wrapper that may hide one. A synchronized wrapper does not
   * count, since its lock protects the map's owner.
   */
  private static boolean isOrdered(Map<?, ?> map) {
    return map instanceof LinkedHashMap
        || map.getClass().getName().startsWith("java.util.Collections$Unmodifiable");
  }

  /**
   * Returns whether the map's first key is an enum constant, or a number other than the given key,
   * so that {@code get} may miss a match. Checks only JDK maps, since another map may have to fetch
   * its keys from elsewhere.
   */
  private static boolean hasOtherKeys(Map<?, ?> map, Object key) {
    if (PureCalls.isJdk(map.getClass())) {
      for (var first : map.keySet()) {
        return first instanceof Enum || (first instanceof Number && !key.equals(first));
      }
    }
    return false;
  }

  /**
   * Returns the value for a key, or null, by scanning the entries. Avoids {@code get}, which marks
   * an entry of a cache as recently used.
   */
  private static @Nullable Object lookedUp(Map<?, ?> map, Object key) {
    for (var entry : map.entrySet()) {
      ReadingFailed.throwIfCancelled();
      if (matches(key, entry.getKey())) {
        return entry.getValue();
      }
    }
    return null;
  }

  /**
   * Returns whether a key from the profile matches a key of the map, without calling {@code equals}
   * or {@code toString} on the map's key.
   */
  private static boolean matches(Object written, @Nullable Object key) {
    if (key instanceof Enum<?> constant) {
      return constant == written || constant.name().equals(written);
    }
    if (key instanceof Number number && written instanceof Number other) {
      return Numbers.compare(number, other) == 0;
    }
    return written.equals(key);
  }
}
