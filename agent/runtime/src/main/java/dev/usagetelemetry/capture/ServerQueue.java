package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fills a capture that means {@code started} and keeps the first server. The oldest server that
 * runs is reported, and the others wait in the order of their starts to take over.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
final class ServerQueue {

  private record Waiting(CapturedObject server, WeakReference<Class<?>> woven) {}

  private final HostClass host;
  private final List<Waiting> waiting = new ArrayList<>(0);

  /** The capture that has the reported server; null while no such server runs. */
  private @Nullable Capture capture;

  /** Lets a hook's condition skip the lock in a JVM that has only one server at a time. */
  private volatile boolean hasQueued;

  ServerQueue(HostClass host) {
    this.host = host;
  }

  synchronized void add(Capture into, Class<?> woven, Object server) {
    var running = into == capture ? reported() : null;
    if (running == null) {
      capture = into;
      into.kept = new CapturedObject(server);
      host.recordStart(new WeakReference<>(woven));
    } else if (running != server && indexOf(server) < 0) {
      waiting.add(new Waiting(new CapturedObject(server), new WeakReference<>(woven)));
      hasQueued = true;
    }
  }

  synchronized @Nullable Object reported() {
    return capture == null ? null : capture.read();
  }

  /**
   * Removes a server that stops, and returns the server to report now; null if all have stopped.
   */
  synchronized @Nullable Object successorAtStopOf(@Nullable Object stopping) {
    var running = reported();
    if (stopping != null && running != null && capture != null) {
      var index = indexOf(stopping);
      if (stopping != running && (index >= 0 || stopping.getClass() == running.getClass())) {
        if (index >= 0) {
          waiting.remove(index);
        }
        return running;
      }
      while (stopping == running && !waiting.isEmpty()) {
        var next = waiting.remove(0);
        var successor = next.server.object();
        if (successor != null) {
          capture.kept = next.server;
          host.recordStart(next.woven);
          return successor;
        }
      }
    }
    capture = null;
    waiting.clear();
    hasQueued = false;
    return null;
  }

  boolean waitsFor(Capture of, Object server) {
    if (!hasQueued) {
      return false;
    }
    synchronized (this) {
      return of == capture && indexOf(server) >= 0;
    }
  }

  /** Returns a server's place in the queue, or -1. Also forgets the servers that are gone. */
  private int indexOf(Object server) {
    for (var i = 0; i < waiting.size(); ) {
      var each = waiting.get(i).server.object();
      if (each == server) {
        return i;
      } else if (each == null) {
        waiting.remove(i);
      } else {
        i++;
      }
    }
    return -1;
  }
}
