package dev.usagetelemetry.capture;

import dev.usagetelemetry.classpath.LoadedFacts;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Knows since when each class loader of a server has been in use, so that {@link LoadedFacts} can
 * tell which of its files were replaced later. Times are in milliseconds since the epoch.
 */
public final class LoadersInUse {

  /**
   * When hooks first fired in each class loader, by a class of that loader. Its own lock guards it.
   */
  private final Map<Class<?>, Long> firstFiredAt = new WeakHashMap<>(2);

  private volatile long firstStartedAt;
  private @Nullable LoadedFacts facts;

  LoadersInUse() {}

  void recordHookIn(Class<?> woven) {
    synchronized (firstFiredAt) {
      firstFiredAt.putIfAbsent(woven, System.currentTimeMillis());
    }
  }

  /** Records the server's first start, by which it has unpacked any jars of its own. */
  void recordFirstStart() {
    firstStartedAt = System.currentTimeMillis();
  }

  /** Returns the reader of these loaders' files. It is created late, to keep a start short. */
  public synchronized LoadedFacts facts() {
    if (facts == null) {
      facts = new LoadedFacts(this::since);
    }
    return facts;
  }

  /**
   * Returns the time by which the files of a class's loader were in place: the server's start or,
   * for an application that was deployed later, its first hook. {@link Long#MAX_VALUE} if no hook
   * has fired in that loader or below it.
   */
  private long since(Class<?> type) {
    var since = Long.MAX_VALUE;
    synchronized (firstFiredAt) {
      for (var fired : firstFiredAt.entrySet()) {
        if (CustomLoaders.outlives(type.getClassLoader(), fired.getKey())) {
          since = Math.min(since, fired.getValue());
        }
      }
    }
    return Math.max(since, firstStartedAt);
  }
}
