package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The queue of servers that started in this JVM while another server of their product ran, oldest
 * first. Each takes over when the servers before it have stopped. Most JVMs never need this class.
 */
final class ServerQueue {

  /**
   * A server in the queue.
   *
   * @param woven the class whose hook signaled the server's start
   */
  record Waiting(CapturedObject server, WeakReference<Class<?>> woven) {}

  private final List<Waiting> queue = new ArrayList<>();

  void add(Object server, WeakReference<Class<?>> woven) {
    queue.removeIf(each -> each.server.object() == null);
    if (!contains(server)) {
      queue.add(new Waiting(new CapturedObject(server), woven));
    }
  }

  boolean contains(Object server) {
    return queue.stream().anyMatch(each -> each.server.object() == server);
  }

  void remove(Object server) {
    queue.removeIf(each -> each.server.object() == server);
  }

  @Nullable Waiting next() {
    queue.removeIf(each -> each.server.object() == null);
    return queue.isEmpty() ? null : queue.remove(0);
  }
}
