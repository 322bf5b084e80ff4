package dev.usagetelemetry.cli.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MessageCheckTest {

  private static final String UUID = "81e9ca2a-8acc-41ed-b9d0-65a652b36801";

  @Test
  void accepts_the_reference_message() throws Exception {
    try (var reference = getClass().getResourceAsStream("/reference-message.json")) {
      var message = MessageCheck.read(reference.readAllBytes());

      assertThat(message.propertyNames()).hasSize(10);
    }
  }

  /** {@code VersionTextTest} has more of each shape. */
  @ParameterizedTest
  @ValueSource(
      strings = {"1", "true", "'oss-v23.10.0'", "'26b251a451ce941d'", "'Leader'", "'1.01:00:10'"})
  void accepts_values_of_known_shapes(String json) {
    assertThatCode(() -> MessageCheck.read(withValue(json))).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "''",
        "'orders.eu'",
        "'two words'",
        "'/var/lib/kafka'",
        "'C:\\\\data'",
        "'::1'",
        "'localhost:9092'",
        "'user@example.com'",
        "'81E9CA2A-8ACC-41ED-B9D0-65A652B36801'",
        "'24:00:00'",
        "'AWordThatIsMuchTooLongToBeANameInAListOfAProfile'",
        "null",
        "[1]",
        "{}",
        "{'deeper':1}"
      })
  void rejects_any_other_value_without_repeating_it(String json) {
    assertRefused(
        withValue(json),
        "the value of \"section.field\" is not a number, boolean, version, name, UUID or time");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          nonsense                                | not JSON: line 1, column 1
          {"version":"1.0"                        | not JSON: line 1, column 17
          {"version":"1.0"} {}                    | not JSON: line 1, column 19
          {"version":"1.0","version":"1.0"}       | not JSON: line 1, column 27
          []                                      | not a JSON object
          ""                                      | not a JSON object
          {}                                      | the message has neither "version" nor "uptime"
          {"count":1}                             | the message has neither "version" nor "uptime"
          {"version":"1.0","my topic":1}          | a key of the message is not camelCase
          {"version":"1.0","s":{"my-topic":1}}    | a key of "s" is not a word in camelCase, a version or a UUID
          """)
  void rejects_an_invalid_message_with_a_reason(String body, String reason) {
    assertRefused(body.getBytes(UTF_8), reason);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nodeState", "Http11", UUID})
  void section_keys_may_be_words_names_or_ids(String key) {
    var body = "{\"uptime\":\"01:00:00\",\"section\":{\"%s\":1}}".formatted(key);

    assertThatCode(() -> MessageCheck.read(body.getBytes(UTF_8))).doesNotThrowAnyException();
  }

  private static byte[] withValue(String json) {
    var message = "{'version':'1.0','section':{'field':%s}}".formatted(json);
    return message.replace('\'', '"').getBytes(UTF_8);
  }

  private static void assertRefused(byte[] body, String reason) {
    assertThatThrownBy(() -> MessageCheck.read(body))
        .isInstanceOf(MessageCheck.NotAMessage.class)
        .hasMessage(reason);
  }

  @Test
  void a_version_of_an_early_agent_is_shortened() throws Exception {
    assertThat(MessageCheck.read("{\"version\":\"2.4.1-custom\"}".getBytes(UTF_8)))
        .hasToString("{\"version\":\"2.4.1\"}");
  }
}
