package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The servers that started while another instance of their product ran, oldest first. When the
 * reported instance stops, the next in the queue is reported instead.
 */
final class ServerQueue {

  /**
   * A server that waits to become the reported instance.
   *
   * @param woven the instrumented class that signaled its start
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
