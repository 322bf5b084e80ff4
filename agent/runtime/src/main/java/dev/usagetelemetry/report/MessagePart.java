package dev.usagetelemetry.report;

import dev.usagetelemetry.model.StringShape;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The value under one key of a message: a single {@link Value}, or an object of values. The
 * constructors ensure that no part holds free text.
 */
public sealed interface MessagePart
    permits Value,
        MessagePart.Section,
        MessagePart.Members,
        MessagePart.Tally,
        MessagePart.VersionTally,
        MessagePart.Versions {

  <R> R accept(Visitor<R> visitor);

  /** Returns the value of a field such as {@code cluster.nodeId}, or null if the parts lack it. */
  static @Nullable MessagePart ofField(String key, Map<String, MessagePart> parts) {
    var path = key.split("\\.", 2);
    var part = parts.get(path[0]);
    return path.length > 1 && part instanceof Section in ? in.fields().get(path[1]) : part;
  }

  /** Has one method for each kind of part, so that the compiler finds an unhandled kind. */
  interface Visitor<R> {
    R whole(Value.Whole part);

    R count(Value.Count part);

    R flag(Value.Flag part);

    R version(Value.Version part);

    R token(Value.Token part);

    R pseudonym(Value.Pseudonym part);

    R uptime(Value.Uptime part);

    R section(Section part);

    R members(Members part);

    R tally(Tally part);

    R versionTally(VersionTally part);

    R versions(Versions part);
  }

  /**
   * A section of a message, such as {@code cluster}.
   *
   * @param fields its values in sending order, by keys such as {@code nodeState}
   */
  record Section(Map<String, Value> fields) implements MessagePart {
    /**
     * Copies the fields, and rejects a key that is not a camel case word of at most 40 characters.
     */
    public Section {
      fields = frozen(fields);
      fields.keySet().forEach(StringShape.KEY::require);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.section(this);
    }
  }

  /**
   * The known members of a cluster, as under the message key {@code gossip}.
   *
   * @param states each member's state by its hashed id, in sending order
   */
  record Members(Map<UUID, Value.Token> states) implements MessagePart {
    public Members {
      states = frozen(states);
    }

    /**
     * Returns at most {@code limit} members, the first in the order of their hashed ids, so that
     * all nodes of a large cluster report the same members.
     */
    Members first(int limit) {
      var first = new LinkedHashMap<UUID, Value.Token>();
      states.keySet().stream()
          .sorted()
          .limit(limit)
          .forEach(id -> first.put(id, Objects.requireNonNull(states.get(id))));
      return new Members(first);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.members(this);
    }
  }

  /** A count for each token (a word from the profile's fixed list), in sending order. */
  record Tally(Map<String, Long> counts) implements MessagePart {
    public Tally {
      counts = frozen(counts);
      counts.keySet().forEach(StringShape.TOKEN::require);
      counts.values().forEach(Value.Count::new);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.tally(this);
    }
  }

  /** A count for each version, in sending order. */
  record VersionTally(Map<String, Long> counts) implements MessagePart {

    public static final int MAX_SIZE = 32;

    public VersionTally {
      counts = frozen(counts);
      counts.keySet().forEach(StringShape.VERSION::require);
      counts.values().forEach(Value.Count::new);
    }

    VersionTally bounded() {
      var frequent = new TreeMap<String, Long>();
      counts.entrySet().stream()
          .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
          .limit(MAX_SIZE)
          .forEach(each -> frequent.put(each.getKey(), each.getValue()));
      return new VersionTally(frequent);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versionTally(this);
    }
  }

  /** The versions of things such as plug-ins, by their names in the profile, in sending order. */
  record Versions(Map<String, Value.Version> versions) implements MessagePart {
    public Versions {
      versions = frozen(versions);
      versions.keySet().forEach(StringShape.TOKEN::require);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.versions(this);
    }
  }

  /** Returns an unmodifiable copy that keeps the order, which {@link Map#copyOf} would lose. */
  private static <K, V> Map<K, V> frozen(Map<K, V> map) {
    map.values().forEach(Objects::requireNonNull);
    return Collections.unmodifiableMap(new LinkedHashMap<>(map));
  }
}
