package dev.usagetelemetry.java8;

import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Java 8 backports of the factories for unmodifiable collections, which refuse null, and of small
 * helpers.
 */
public final class CollectionBackports {

  private CollectionBackports() {}

  @Backport(of = List.class)
  public static final class OfList {
    private OfList() {}

    public static List<Object> of(Object[] elements) {
      var copy = new ArrayList<Object>(elements.length);
      for (var element : elements) {
        copy.add(Objects.requireNonNull(element));
      }
      return Collections.unmodifiableList(copy);
    }

    public static List<Object> copyOf(Collection<?> elements) {
      return of(elements.toArray());
    }
  }

  @Backport(of = Set.class)
  public static final class OfSet {
    private OfSet() {}

    public static Set<Object> of(Object[] elements) {
      var set = copyOf(Arrays.asList(elements));
      if (set.size() < elements.length) {
        throw new IllegalArgumentException("duplicate element");
      }
      return set;
    }

    public static Set<Object> copyOf(Collection<?> elements) {
      return Collections.unmodifiableSet(new LinkedHashSet<>(OfList.copyOf(elements)));
    }
  }

  @Backport(of = Map.class)
  public static final class OfMap {
    private OfMap() {}

    public static Map<Object, Object> of(Object[] keysAndValues) {
      var map = new LinkedHashMap<Object, Object>();
      for (var i = 0; i < keysAndValues.length; i += 2) {
        put(map, keysAndValues[i], keysAndValues[i + 1]);
      }
      return Collections.unmodifiableMap(map);
    }

    public static Map.Entry<Object, Object> entry(Object key, Object value) {
      return new AbstractMap.SimpleImmutableEntry<>(
          Objects.requireNonNull(key), Objects.requireNonNull(value));
    }

    private static void put(Map<Object, Object> map, Object key, Object value) {
      if (map.put(Objects.requireNonNull(key), Objects.requireNonNull(value)) != null) {
        throw new IllegalArgumentException("duplicate key");
      }
    }
  }

  @Backport(of = Enumeration.class)
  public static final class OfEnumeration {
    private OfEnumeration() {}

    public static Iterator<?> asIterator(Enumeration<?> elements) {
      return new Iterator<Object>() {
        @Override
        public boolean hasNext() {
          return elements.hasMoreElements();
        }

        @Override
        public Object next() {
          return elements.nextElement();
        }
      };
    }
  }

  @Backport(of = Objects.class)
  public static final class OfObjects {
    private OfObjects() {}

    public static int checkIndex(int index, int length) {
      return checkFromIndexSize(index, 1, length);
    }

    public static int checkFromIndexSize(int from, int size, int length) {
      if ((from | size | length) < 0 || size > length - from) {
        throw new IndexOutOfBoundsException();
      }
      return from;
    }
  }
}
