package dev.usagetelemetry.expression;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A map like that of a data grid's client: it answers for one key, and must never be listed. */
class RemoteMap<K, V> extends AbstractMap<K, V> {

  private final Map<K, V> elsewhere;

  RemoteMap(Map<K, V> elsewhere) {
    this.elsewhere = elsewhere;
  }

  @Override
  public @Nullable V get(Object key) {
    return elsewhere.get(key);
  }

  @Override
  public boolean containsKey(Object key) {
    return elsewhere.containsKey(key);
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    throw new AssertionError("All keys were fetched over the network.");
  }

  @Override
  public String toString() {
    return "a remote " + elsewhere;
  }
}
