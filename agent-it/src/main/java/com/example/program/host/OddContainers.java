package com.example.program.host;

import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collections that misbehave. */
final class OddContainers {

  private final List<Integer> changing = new ArrayList<>();
  private final Map<Integer, Integer> changingMap = new HashMap<>();

  /** Starts a thread that changes two of them all the time. */
  void begin() {
    var changer =
        new Thread(() -> {
          for (var i = 0; true; i++) {
            changing.add(i);
            changingMap.put(i % 1000, i);
            if (changing.size() > 1000) {
              changing.clear();
              changingMap.clear();
            }
            LockSupport.parkNanos(1_000);
          }
        });
    changer.setDaemon(true);
    changer.start();
  }

  List<Integer> changing() {
    return changing;
  }

  Map<Integer, Integer> changingMap() {
    return changingMap;
  }

  Iterable<Integer> endless() {
    return () -> Stream.generate(() -> 1).iterator();
  }

  Stream<Integer> endlessStream() {
    return Stream.generate(() -> 1);
  }

  Stream<Integer> usedStream() {
    var stream = Stream.of(1, 2, 3);
    var unused = stream.count();
    return stream;
  }

  List<Integer> huge() {
    return Collections.nCopies(Integer.MAX_VALUE, 1);
  }

  byte[] hugeArray() {
    return new byte[5_000_000];
  }

  List<Object> ofItself() {
    var list = new ArrayList<>();
    list.add(list);
    return list;
  }

  Map<String, Object> mapOfItself() {
    var map = new HashMap<String, Object>();
    map.put("x", map);
    return map;
  }

  Collection<Integer> withANegativeSize() {
    return sized(-1);
  }

  Collection<Integer> withASizeThatThrows() {
    return new AbstractCollection<>() {
      @Override
      public Iterator<Integer> iterator() {
        throw new IllegalStateException("told to");
      }

      @Override
      public int size() {
        throw new IllegalStateException("told to");
      }
    };
  }

  Collection<Integer> withoutAnIterator() {
    return sized(3);
  }

  Iterable<Integer> withAnIteratorThatIsNull() {
    return new Iterable<>() {
      @Override
      public @Nullable Iterator<Integer> iterator() {
        return null;
      }
    };
  }

  Iterable<Integer> whoseNextIsMissing() {
    return Stuck.endless(() -> {
      throw new NoSuchElementException();
    });
  }

  Map<String, Integer> mapWithoutEntries() {
    return new AbstractMap<>() {
      @Override
      public @Nullable Set<Entry<String, Integer>> entrySet() {
        return null;
      }
    };
  }

  Map<String, Integer> mapWhoseGetThrows() {
    return new HashMap<>() {
      @Override
      public Integer get(Object key) {
        throw new IllegalStateException("told to");
      }

      @Override
      public boolean containsKey(Object key) {
        throw new IllegalStateException("told to");
      }
    };
  }

  List<Integer> ofNulls() {
    return Collections.nCopies(3, null);
  }

  /** Each iteration is longer than the one before. */
  Collection<Integer> growing() {
    var size = new AtomicInteger();
    return new AbstractCollection<>() {
      @Override
      public Iterator<Integer> iterator() {
        return Collections.nCopies(size.incrementAndGet(), 1).iterator();
      }

      @Override
      public int size() {
        return size.incrementAndGet();
      }
    };
  }

  private static Collection<Integer> sized(int size) {
    return new AbstractCollection<>() {
      @Override
      public @Nullable Iterator<Integer> iterator() {
        return null;
      }

      @Override
      public int size() {
        return size;
      }
    };
  }
}
