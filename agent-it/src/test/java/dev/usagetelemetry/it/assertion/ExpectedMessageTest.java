package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.endpoint.Receiver;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectedMessageTest {

  private static final String ID = "81e9ca2a-8acc-41ed-b9d0-65a652b36801";

  @ParameterizedTest
  @CsvSource(
      delimiterString = " | ",
      textBlock =
          """
          "<version>"         | "4.4.0"                                | "4.4.1"
          "<tag>"             | "oss-v23.10.0"                         | "a tag"
          "<uuid>"            | "81e9ca2a-8acc-41ed-b9d0-65a652b36801" | "00000000-0000-0000-0000-000000000000"
          "<zero>"            | "00000000-0000-0000-0000-000000000000" | "0"
          "<uptime>"          | "1.00:01:11.0115732"                   | "71 s"
          "<same as /id>"     | "81e9ca2a-8acc-41ed-b9d0-65a652b36801" | "other"
          "<number>"          | -3                                     | 1.5
          "<count>"           | 0                                      | -1
          "<positive>"        | 1                                      | 0
          "<flag>"            | false                                  | "true"
          "<Leader|Follower>" | "Follower"                             | "Unknown"
          "Leader"            | "Leader"                               | "Follower"
          7                   | 7                                      | 8
          """)
  void a_value_fits_and_another_does_not(String expected, String fits, String doesNot) {
    assertThat(differences(expected, fits)).isEmpty();
    assertThat(differences(expected, doesNot)).hasSize(1);
  }

  @Test
  void member_states_match_in_any_order() {
    var other = ID.replace('8', '9');
    var members = "{\"%s\": \"Follower\", \"%s\": \"Leader\"}".formatted(ID, other);
    assertThat(differences("\"<members Leader Follower>\"", members)).isEmpty();
    assertThat(differences("\"<members Leader>\"", members)).hasSize(1);
    assertThat(differences("\"<members Leader>\"", "{\"node-1\": \"Leader\"}")).hasSize(1);
  }

  @Test
  void a_member_is_in_a_state() {
    var message =
        Receiver.parse("{\"gossip\": {\"" + ID + "\": \"Leader\"}, \"a\": \"" + ID + "\"}");
    assertThat(ExpectedMessage.part("{a: '<member Leader>'}").differences(message)).isEmpty();
    assertThat(ExpectedMessage.part("{a: '<member Follower>'}").differences(message)).hasSize(1);
  }

  @Test
  void a_part_says_nothing_of_other_keys() {
    var message = Receiver.parse("{\"a\": {\"b\": 1, \"c\": 0}, \"d\": 2}");
    assertThat(ExpectedMessage.part("{a: {b: '<positive>'}, d: '<any>'}").differences(message))
        .isEmpty();
    assertThat(ExpectedMessage.part("{a: {b: 2, e: '<any>'}}").differences(message)).hasSize(2);
  }

  @Test
  void keys_must_match_in_order_except_optional_ones() {
    assertThat(differences("{\"a\": 1, \"b?\": 2}", "{\"a\": 1}")).isEmpty();
    assertThat(differences("{\"a\": 1, \"b?\": 2}", "{\"a\": 1, \"b\": 3}")).hasSize(1);
    assertThat(differences("{\"a\": 1, \"b\": 2}", "{\"b\": 2, \"a\": 1}")).hasSize(1);
    assertThat(differences("{\"a\": 1}", "{\"a\": 1, \"b\": 2}")).hasSize(1);
    assertThat(differences("{\"a\": 1, \"b\": 2}", "{\"a\": 1}")).hasSize(1);
    assertThat(differences("\"<environment>\"", "{\"coreCount\": 2}")).hasSize(1);
  }

  /** Compares within a message, so that "same as /id" finds an id. */
  private static List<String> differences(String expected, String actual) {
    var message = "{\"id\": \"" + ID + "\", \"value\": ";
    return ExpectedMessage.of(message + expected + "}", "4.4.0")
        .differences(Receiver.parse(message + actual + "}"));
  }
}
