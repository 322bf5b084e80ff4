package dev.usagetelemetry.framework;

import dev.usagetelemetry.capture.WeakIdentitySet;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the applications whose configuration has not yet been searched for opt-outs. If one ends
 * before that, it may have opted out, so {@link #readAll} fails until the JVM restarts.
 */
public final class UnreadApplications {

  private final WeakIdentitySet tried = new WeakIdentitySet();
  private final WeakIdentitySet unread = new WeakIdentitySet();
  private final Set<Map.Entry<String, String>> found = new LinkedHashSet<>();

  /**
   * How many applications' configurations have not yet been searched for opt-outs, including those
   * of applications that are gone.
   */
  private int unreadCount;

  /**
   * Notes that these applications' configurations are about to be read, and returns the
   * applications that are passed here for the first time.
   */
  public synchronized List<Object> track(List<Object> applications) {
    var newcomers = new ArrayList<Object>();
    for (var each : applications) {
      if (!tried.contains(each)) {
        tried.add(each);
        unread.add(each);
        newcomers.add(each);
      }
    }
    unreadCount += newcomers.size();
    return newcomers;
  }

  /**
   * Notes that an application runs whose configuration was not captured and so may hold an opt-out.
   * From now on, {@link #readAll} always fails.
   */
  public synchronized void addUncaptured() {
    unreadCount++;
  }

  /**
   * Reads the configuration of each application, even after one has failed. The applications' code
   * may hang the calling thread.
   *
   * @param newcomers the applications that are tried for the first time; those that have already
   *     ended need no reading
   * @param reader returns the values of one application; empty if it has ended
   * @return all values that this call and earlier calls have found
   * @throws ReadingFailed if an application fails, or has gone without ever being read
   */
  public List<Map.Entry<String, String>> readAll(
      List<Object> applications,
      List<Object> newcomers,
      Function<Object, Optional<List<Map.Entry<String, String>>>> reader) {
    for (var each : newcomers) {
      if (SpringContexts.hasEnded(each)) {
        markRead(each, List.of());
      }
    }
    @Nullable ReadingFailed failure = null;
    for (var each : applications) {
      ReadingFailed.throwIfCancelled();
      try {
        var values = reader.apply(each);
        if (values.isPresent()) {
          markRead(each, values.get());
        }
      } catch (ReadingFailed unknown) {
        failure = unknown;
      }
    }
    if (failure != null) {
      throw failure;
    }
    return allValues();
  }

  private synchronized void markRead(Object application, List<Map.Entry<String, String>> values) {
    found.addAll(values);
    if (unread.contains(application)) {
      unread.remove(application);
      unreadCount--;
    }
  }

  private synchronized List<Map.Entry<String, String>> allValues() {
    if (unreadCount > 0) {
      throw new ReadingFailed("an application has gone without an answer");
    }
    return new ArrayList<>(found);
  }
}
