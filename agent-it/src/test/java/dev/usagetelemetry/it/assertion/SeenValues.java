package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * The flags and tokens that the tests of one server have seen. A value counts only if an {@link
 * ExpectedMessage} named it and a message matched: a value that merely arrived may be wrong.
 */
public final class SeenValues {

  /** Static, since messages are matched in many places; a JVM tests one server at a time. */
  private static final Set<FieldValue> SEEN = ConcurrentHashMap.newKeySet();

  private SeenValues() {}

  /** Begins the tests of another server. */
  public static void forget() {
    SEEN.clear();
  }

  static Set<FieldValue> all() {
    return Set.copyOf(SEEN);
  }

  /** Notes the values that an expectation names, after a message has matched it. */
  static void note(String field, JsonNode expected, JsonNode actual) {
    if (field.equals(FieldValue.GOSSIP)) {
      noteMembers(expected, actual);
    } else if (expected.isObject()) {
      for (var property : expected.properties()) {
        var key = ExpectedMessage.withoutMark(property.getKey());
        var wanted = property.getValue();
        if (!FieldValue.isToken(key)) {
          note(FieldValue.below(field, key), wanted, actual.path(key));
        } else if (actual.has(key) && (isAboveZero(wanted) || actual.path(key).isString())) {
          SEEN.add(new FieldValue(field, key));
        }
      }
    } else if (expected.equals(actual) && (actual.isBoolean() || actual.isString())) {
      SEEN.add(new FieldValue(field, actual.asString()));
    }
  }

  private static void noteMembers(JsonNode expected, JsonNode actual) {
    var states = expected.asString("").startsWith("<members ") ? actual : expected;
    states.forEach(state -> SEEN.add(new FieldValue(FieldValue.GOSSIP, state.asString(""))));
  }

  private static boolean isAboveZero(JsonNode wanted) {
    return wanted.isNumber() ? wanted.asLong() > 0 : wanted.asString("").equals("<positive>");
  }

  /** Checks that the server's {@link UnseenValues} are exactly those that its tests did not see. */
  public static void assertTheRestIsListed(String server) throws IOException {
    var unseen =
        PrintedSchema.of(server).values().stream().filter(value -> !SEEN.contains(value)).toList();
    var listed = UnseenValues.of(server).stream().flatMap(line -> line.values().stream()).toList();
    assertThat(listed)
        .as("values that no test has seen, and servers/%s/unseen.txt", server)
        .containsExactlyInAnyOrderElementsOf(unseen);
  }
}
