package dev.usagetelemetry.collector.intake;

import static java.util.Objects.requireNonNull;

import dev.usagetelemetry.collector.schema.Allowed;
import dev.usagetelemetry.collector.schema.Product;
import dev.usagetelemetry.collector.schema.SchemaField;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Leaves in a message only what a release of its product can send. The message then lists the
 * fields that have lost a value, so that nobody takes them for absent or for zero.
 */
final class KnownFields {
  /** The state of a member of a cluster that is there, but in a state that no schema lists. */
  private static final String NO_STATE = "Unknown";

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private static final Pattern VERSION = Pattern.compile("\\d{1,9}\\.\\d{1,9}(?![\\d:])");

  private final List<Dropped> dropped = new ArrayList<>();
  private final List<String> marks = new ArrayList<>();

  private KnownFields() {}

  /** Changes the message, and returns what it has lost. */
  static List<Dropped> keep(ObjectNode message, Product product) {
    var known = new KnownFields();
    known.keepKeys(message, product.allowed(), "");
    Stream.concat(known.dropped.stream().map(KnownFields::mark), known.marks.stream())
        .distinct()
        .forEach(mark -> message.withArrayProperty(SchemaField.UNKNOWN).add(mark));
    return known.dropped;
  }

  private static String mark(Dropped lost) {
    return lost.reason() == Dropped.Reason.UNKNOWN_FIELD
        ? SchemaField.digest(lost.field())
        : lost.field();
  }

  /** Whether a value is a version, or a section or a list that has one. */
  private static boolean hasVersion(JsonNode value) {
    return Stream.concat(Stream.of(value), value.valueStream())
        .anyMatch(each -> VERSION.matcher(each.stringValue("")).lookingAt());
  }

  private void keepKeys(ObjectNode object, Allowed allowed, String path) {
    var sent = List.copyOf(object.propertyNames());
    var hasLostAToken = false;
    for (var key : sent) {
      var below = allowed.below(key);
      if (below != null && fits(object.get(key), below)) {
        continue;
      }
      var name = path.isEmpty() ? key : path + "." + key;
      var isToken = !path.isEmpty() && isToken(key);
      if (below == null) {
        // A token is a word, which may not even be named.
        var isWord = isToken || (!path.isEmpty() && isList(allowed));
        dropped.add(
            isWord
                ? new Dropped(Dropped.Reason.UNKNOWN_TOKEN, path)
                : new Dropped(Dropped.Reason.UNKNOWN_FIELD, name));
        hasLostAToken |= isWord;
        if (hasVersion(object.remove(key))) {
          marks.add(SchemaField.UNKNOWN_VERSION);
        }
      } else if (!keepsAPart(object, key, below, name)) {
        dropped.add(new Dropped(Dropped.Reason.UNKNOWN_VALUE, isToken ? path : name));
        hasLostAToken |= isToken;
        object.remove(key);
      }
    }
    if (hasLostAToken) {
      markUnsent(object, allowed, Set.copyOf(sent));
    }
  }

  private static boolean isList(Allowed allowed) {
    return allowed.keys().stream().anyMatch(KnownFields::isToken);
  }

  private static boolean fits(JsonNode value, Allowed allowed) {
    // In this order, so that the validator never computes with a huge number.
    return PlainValues.isPlain(value) && allowed.accepts(value);
  }

  private boolean keepsAPart(ObjectNode parent, String key, Allowed allowed, String name) {
    var value = parent.get(key);
    if (value instanceof ObjectNode object && allowed.hasKeys()) {
      keepKeys(object, allowed, name);
      return true;
    } else if (value instanceof ObjectNode map) {
      keepEntries(map, allowed);
      var isKept = !map.isEmpty() && allowed.accepts(map);
      if (isKept) {
        dropped.add(new Dropped(Dropped.Reason.UNKNOWN_VALUE, name));
      }
      return isKept;
    }
    var shorter =
        EarlierVersions.shorten(
            value.stringValue(""), text -> allowed.accepts(NODES.stringNode(text)));
    shorter.ifPresent(version -> parent.put(key, version));
    return shorter.isPresent();
  }

  private static void keepEntries(ObjectNode map, Allowed allowed) {
    for (var key : List.copyOf(map.propertyNames())) {
      if (fits(NODES.objectNode().set(key, map.get(key)), allowed)) {
        continue;
      }
      if (fits(NODES.objectNode().put(key, NO_STATE), allowed)) {
        map.put(key, NO_STATE);
      } else {
        map.remove(key);
      }
    }
  }

  /**
   * A missing token means "none", but a later schema may list the one that was dropped. So this
   * tally says which tokens it really lacked.
   */
  private static void markUnsent(ObjectNode tally, Allowed allowed, Set<String> sent) {
    var zero = NODES.numberNode(0);
    for (var token : allowed.keys()) {
      if (!sent.contains(token) && isToken(token)) {
        var isCount = requireNonNull(allowed.below(token)).accepts(zero) && !isOfWords(tally);
        tally.set(token, isCount ? zero : NODES.stringNode(SchemaField.NONE));
      }
    }
  }

  private static boolean isOfWords(ObjectNode list) {
    return !list.isEmpty() && list.iterator().next().isString();
  }

  private static boolean isToken(String key) {
    return !key.isEmpty() && Character.isUpperCase(key.charAt(0));
  }
}
