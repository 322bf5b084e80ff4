package dev.usagetelemetry.recognize;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures by repeated checks for how long a server has served. One and the same socket has to stay
 * open, since a tool may open one port after another. Only the agent's thread uses this class.
 */
final class ServingTime {

  /** The nanoseconds after which an open port is taken for a server's. */
  static final long STEADY = Duration.ofSeconds(5).toNanos();

  private final List<WeakReference<Object>> listeners = new ArrayList<>();
  private @Nullable Server observed;
  private long since;

  /**
   * Returns the nanoseconds since the first check that has found this server with one of its
   * present sockets.
   *
   * @param server null if nothing serves now, which gives 0
   */
  long check(@Nullable Server server, long now) {
    var open = server == null ? List.of() : Listeners.of(server);
    if (server == null || server != observed || !continuesIn(open)) {
      observed = server;
      since = now;
      listeners.clear();
      for (var listener : open) {
        listeners.add(new WeakReference<>(listener));
      }
    }
    return now - since;
  }

  private boolean continuesIn(List<Object> open) {
    Set<Object> identities = Collections.newSetFromMap(new IdentityHashMap<>());
    identities.addAll(open);
    for (var listener : listeners) {
      if (identities.contains(listener.get())) {
        return true;
      }
    }
    // Most frameworks' profiles keep no set of sockets.
    return listeners.isEmpty();
  }
}
