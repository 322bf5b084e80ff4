package dev.usagetelemetry.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.count.Counted;
import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.FieldKind;
import dev.usagetelemetry.reflect.ReadingFailed;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the gate lets every kind of value through, and nothing else. */
class GateTest {

  private final Pseudonyms pseudonyms = Pseudonyms.random("", Clock.systemUTC());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          { "number": "server['n']" }                                       | Whole[value=-3]
          { "count": "server['list']" }                                     | Count[value=2]
          { "count": "server['five']" }                                     | Count[value=5]
          { "flag": "server['yes']" }                                       | Flag[value=true]
          { "version": "server['version']" }                                | Version[text=1.2.3]
          { "version": ["server['word']", "server['version']"] }            | Version[text=1.2.3]
          { "flag": "server['word'].length() = 2" }                         | Flag[value=true]
          { "token": "server['word']", "of": { "up": "Up" } }               | Token[name=Up]
          { "token": "server['other']", "of": ["Up"], "else": "Other" }     | Token[name=Other]
          { "token": "server['other']", "of": ["Up"] }                      | empty
          { "state": { "server['yes']": "Leader" }, "else": "Unknown" }     | Token[name=Leader]
          { "state": { "server['no']": "Leader" }, "else": "Unknown" }      | Token[name=Unknown]
          { "state": { "server['gone']": "Leader" }, "else": "Unknown" }    | empty
          { "id": "server['gone']", "else": "zero" }                        | Pseudonym[id=00000000-0000-0000-0000-000000000000]
          { "number": "server['gone']" }                                    | empty
          """)
  void converts_a_field(String field, String expected) {
    assertThat(part(field).map(Object::toString).orElse("empty")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          { "number": "server['word']" }
          { "number": "server['word'].length()" }
          { "count": "server['word'].length()" }
          { "number": "max(server['word'].length(), 1)" }
          { "number": "server['half']" }
          { "count": "server['word']" }
          { "count": "server['n']" }
          { "flag": "server['word']" }
          { "flag": "server['five']" }
          { "version": "server['word']" }
          { "version": "server['path']" }
          { "version": ["server['path']", "server['word']", "server['gone']"] }
          """)
  void rejects_a_value_of_the_wrong_type_without_repeating_it(String field) {
    assertThatThrownBy(() -> part(field))
        .isInstanceOf(ReadingFailed.class)
        .hasMessageNotContaining("up")
        .hasMessageNotContaining("secret");
  }

  @Test
  void turns_an_id_into_a_pseudonym() {
    var id = part("{ \"id\": \"server['path']\" }").map(Object::toString).orElse("");
    assertThat(id).matches("Pseudonym\\[id=[0-9a-f-]{36}]").doesNotContain("secret");
  }

  @Test
  void merges_members_with_the_same_id() {
    var part =
        part(
            """
            { "members": "server['members']", "id": "it['id']", "state": "it['state']",
              "of": { "L": "Leader", "F": "Follower" }, "else": "Unknown" }
            """);
    assertThat(((MessagePart.Members) part.orElseThrow()).states())
        .hasSize(2)
        .containsValues(new Value.Token("Leader"), new Value.Token("Unknown"));
  }

  @Test
  void elements_are_counted_by_token() {
    var part =
        part(
            "{ \"tally\": \"server['list']\", \"of\": { \"a\": \"First\" }, \"else\": \"Other\" }");
    assertThat(((MessagePart.Tally) part.orElseThrow()).counts())
        .containsEntry("First", 1L)
        .containsEntry("Other", 1L);
  }

  @Test
  void texts_that_share_a_token_add_up() {
    var part =
        part(
            """
            { "tally": "server['stores']", "of": { "a": "First", "b": "First" }, "else": "Other" }
            """);
    assertThat(((MessagePart.Tally) part.orElseThrow()).counts())
        .isEqualTo(Map.of("First", 3L, "Other", 4L));
  }

  @Test
  void the_unlisted_calls_of_a_counter_add_to_the_other_texts() {
    var profile =
        OneServer.profile(
            """
            "message": { "field": { "tally": "server['list']", "of": ["Up"], "else": "Other" } }
            """);
    var field = (Field) Objects.requireNonNull(profile.message().get("field"));
    var calls = new Counted(Map.of("Up", 1L, "Down", 2L), 4);

    var part = Gate.countByToken(calls, ((FieldKind.Tally) field.kind()).vocabulary());

    assertThat(part).isEqualTo(new MessagePart.Tally(Map.of("Up", 1L, "Other", 6L)));
  }

  private static final Map<String, Object> SERVER =
      Map.ofEntries(
          Map.entry("n", -3),
          Map.entry("five", 5),
          Map.entry("half", 0.5),
          Map.entry("yes", true),
          Map.entry("no", false),
          Map.entry("version", "1.2.3"),
          Map.entry("word", "up"),
          Map.entry("other", "sideways"),
          Map.entry("list", List.of("a", "b")),
          Map.entry("stores", List.of("a", "a", "b", "x", "x", "y", "z")),
          Map.entry("path", "/secret/path"),
          Map.entry(
              "members",
              List.of(
                  Map.of("id", "1", "state", "L"),
                  Map.of("id", "1", "state", "F"),
                  Map.of("id", "2", "state", "x"))));

  private Optional<MessagePart> part(String json) {
    var profile = OneServer.profile("\"message\": { \"field\": %s }".formatted(json));
    var field = (Field) Objects.requireNonNull(profile.message().get("field"));
    return new Gate(OneServer.readings(profile, SERVER), () -> pseudonyms).read(field);
  }
}
