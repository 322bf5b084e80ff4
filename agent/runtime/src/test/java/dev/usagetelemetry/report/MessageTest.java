package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which names a message can have; {@code VersionTextTest} has the texts. */
class MessageTest {

  private static final Value ONE = new Value.Count(1);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Count",
        "orders-eu",
        "orders.eu",
        "order count",
        "1st",
        "_count",
        "aWordOfFortyOneLettersWhichIsOneTooManyYe"
      })
  void a_key_is_a_camel_case_word_of_at_most_40_letters(String key) {
    assertRefused(() -> new Message(Map.of(key, ONE)), "Not shaped like a KEY");
    assertRefused(() -> new MessagePart.Section(Map.of(key, ONE)), "Not shaped like a KEY");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "leader",
        "1st",
        "Read-Only",
        "Read Only",
        "Orders.v1",
        "Ärger",
        "AWordOfFortyOneLettersWhichIsOneTooManyYe"
      })
  void a_token_is_a_capitalized_word_of_at_most_40_letters(String name) {
    assertRefused(() -> new Value.Token(name), "Not shaped like a TOKEN");
    assertRefused(() -> new MessagePart.Tally(Map.of(name, 3L)), "Not shaped like a TOKEN");
  }

  @Test
  void accepts_words_of_up_to_40_letters() {
    assertThat(new Message(Map.of("a".repeat(40), ONE)).parts()).hasSize(1);
    assertThat(new Value.Token("A").name()).isEqualTo("A");
    assertThat(new Value.Token("S390x" + "x".repeat(35)).name()).hasSize(40);
  }

  @Test
  void a_count_is_never_negative() {
    assertThat(new Value.Count(0).value()).isZero();
    assertRefused(() -> new Value.Count(-1), "A count cannot be negative");
    assertRefused(
        () -> new MessagePart.Tally(Map.of("Classic", -1L)), "A count cannot be negative");
  }

  @Test
  void other_keys_follow_in_the_order_given_and_of_the_empty_parts_only_a_tally_stays() {
    var parts = new LinkedHashMap<String, MessagePart>();
    parts.put("webApplications", new Value.Count(2));
    parts.put("connectors", ONE);
    parts.put("version", new Value.Version("11.0.2"));
    parts.put("cluster", new MessagePart.Section(Map.of()));
    parts.put("gossip", new MessagePart.Members(Map.of()));
    parts.put("groups", new MessagePart.Tally(Map.of()));
    var message = new Message(parts);
    parts.clear();
    assertThat(message.parts().keySet())
        .containsExactly("version", "webApplications", "connectors", "groups");
  }

  @Test
  void sections_and_members_keep_a_copy_in_the_same_order() {
    var fields = new LinkedHashMap<String, Value>();
    var states = new LinkedHashMap<UUID, Value.Token>();
    for (var i = 9; i > 0; i--) {
      fields.put("field" + i, ONE);
      states.put(new UUID(i, 0), new Value.Token("Leader"));
    }
    var section = new MessagePart.Section(fields);
    var members = new MessagePart.Members(states);
    var inOrder = List.of(List.copyOf(fields.keySet()), List.copyOf(states.keySet()));
    fields.clear();
    states.clear();
    assertThat(
            List.of(List.copyOf(section.fields().keySet()), List.copyOf(members.states().keySet())))
        .isEqualTo(inOrder);
  }

  private static void assertRefused(ThrowingCallable making, String message) {
    assertThatExceptionOfType(IllegalArgumentException.class)
        .isThrownBy(making)
        .withMessage(message);
  }
}
