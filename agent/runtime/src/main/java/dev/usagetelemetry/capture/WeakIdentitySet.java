package dev.usagetelemetry.capture;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A set that holds objects weakly and compares them by identity. It never calls {@code equals} or
 * {@code hashCode} of a server's objects, since these may do anything.
 */
@SuppressWarnings("ReferenceEquality") // Must not call the equals of a host's object.
public final class WeakIdentitySet {

  /** The most objects that a set holds by default, since each costs the host a weak reference. */
  public static final int MAX_SIZE = 100_000;

  private final Map<Key, Key> keys = new HashMap<>();
  private final ReferenceQueue<Object> cleared = new ReferenceQueue<>();
  private final int maxSize;

  private boolean full;
  private boolean hasMissedRemoval;
  private boolean hasLostObject;

  public WeakIdentitySet() {
    this(MAX_SIZE);
  }

  WeakIdentitySet(int maxSize) {
    this.maxSize = maxSize;
  }

  /** Returns whether the set has overflowed. It then stays empty for good. */
  synchronized boolean isFull() {
    return full;
  }

  public synchronized void add(Object object) {
    if (full) {
      return;
    }
    expunge();
    if (keys.size() == maxSize) {
      full = true;
      keys.clear();
      return;
    }
    var key = new Key(object, cleared);
    keys.put(key, key);
  }

  public synchronized void remove(Object object) {
    expunge();
    hasMissedRemoval |= keys.remove(new Key(object, null)) == null && !full;
  }

  /** Returns whether an object was to be removed that the set did not have. */
  synchronized boolean hasMissedRemoval() {
    return hasMissedRemoval;
  }

  synchronized boolean isEmpty() {
    expunge();
    return keys.isEmpty();
  }

  /** Returns whether each object was removed, and none was garbage collected instead. */
  synchronized boolean wasEmptied() {
    return isEmpty() && !hasLostObject && !full;
  }

  public synchronized boolean contains(Object object) {
    return keys.containsKey(new Key(object, null));
  }

  synchronized List<Object> liveElements() {
    var liveElements = new ArrayList<>();
    for (var key : keys.keySet()) {
      var object = key.get();
      if (object != null) {
        liveElements.add(object);
      }
    }
    return liveElements;
  }

  private void expunge() {
    for (Reference<?> dead = cleared.poll(); dead != null; dead = cleared.poll()) {
      hasLostObject |= keys.remove((Key) dead) != null;
    }
  }

  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object object, @Nullable ReferenceQueue<Object> queue) {
      super(object, queue);
      this.hash = System.identityHashCode(object);
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      if (this == other) {
        return true;
      }
      var object = get();
      return object != null && other instanceof Key key && key.get() == object;
    }
  }
}
