package dev.usagetelemetry.capture;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The servers that have started in this JVM while another one of their product ran, oldest first.
 * Each is next when those before it have stopped. Most JVMs never need this class.
 */
final class Succession {

  /**
   * A server that waits.
   *
   * @param woven the class whose hook said that it has started
   */
  record Waiting(CapturedObject server, WeakReference<Class<?>> woven) {}

  private final List<Waiting> line = new ArrayList<>();

  void add(Object server, WeakReference<Class<?>> woven) {
    line.removeIf(each -> each.server.object() == null);
    if (!contains(server)) {
      line.add(new Waiting(new CapturedObject(server), woven));
    }
  }

  boolean contains(Object server) {
    return line.stream().anyMatch(each -> each.server.object() == server);
  }

  void remove(Object server) {
    line.removeIf(each -> each.server.object() == server);
  }

  /** Takes out the oldest that is still there; null if there is none. */
  @Nullable Waiting next() {
    line.removeIf(each -> each.server.object() == null);
    return line.isEmpty() ? null : line.remove(0);
  }
}
