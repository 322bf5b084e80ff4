package dev.usagetelemetry.report;

import dev.usagetelemetry.model.StringShape;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/**
 * The value under one key of a message: a single {@link Value}, or an object of values. The
 * constructors ensure that no part holds free text.
 */
public sealed interface MessagePart
    permits Value, MessagePart.Section, MessagePart.Members, MessagePart.Tally {

  /**
   * A subsystem's values by name, such as {@code cluster}.
   *
   * @param fields in the order in which they are sent; keys look like {@code nodeState}
   */
  record Section(Map<String, Value> fields) implements MessagePart {
    /**
     * Keeps a copy.
     *
     * @throws IllegalArgumentException if a key is not a camel case word of at most 40 letters
     */
    public Section {
      fields = frozen(fields);
      fields.keySet().forEach(StringShape.KEY::require);
    }
  }

  /**
   * The known members of a cluster, each with its state: {@code gossip}.
   *
   * @param states by pseudonym, in the order in which they are sent
   */
  record Members(Map<UUID, Value.Token> states) implements MessagePart {
    /** Keeps a copy. */
    public Members {
      states = frozen(states);
    }

    /** The first members by their pseudonyms, so that all nodes of a cluster name the same ones. */
    Members first(int most) {
      var first = new LinkedHashMap<UUID, Value.Token>();
      states.keySet().stream()
          .sorted()
          .limit(most)
          .forEach(id -> first.put(id, Objects.requireNonNull(states.get(id))));
      return new Members(first);
    }
  }

  /**
   * A count for each kind.
   *
   * @param counts by token, none negative, in the order in which they are sent
   */
  record Tally(Map<String, Long> counts) implements MessagePart {
    /**
     * Keeps a copy.
     *
     * @throws IllegalArgumentException if a key does not have the shape of a {@link Value.Token},
     *     or a count is negative
     */
    public Tally {
      counts = frozen(counts);
      counts.keySet().forEach(StringShape.TOKEN::require);
      counts.values().forEach(Value.Count::new);
    }
  }

  /** Not {@link Map#copyOf}, which loses the order. */
  private static <K, V> Map<K, V> frozen(Map<K, V> map) {
    map.values().forEach(Objects::requireNonNull);
    return Collections.unmodifiableMap(new LinkedHashMap<>(map));
  }
}
