package dev.usagetelemetry.it.assertion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.it.artifact.Json;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SeenValuesTest {

  private static final String MESSAGE =
      """
      {cluster: {nodeState: 'Leader'}, configuration: {tls: true, jmx: false},
       gossip: {'00000000-0000-0000-0000-000000000001': 'Dead'}, ends: {Commit: 2, Abort: 0}}
      """;

  @BeforeEach
  void forget() {
    SeenValues.forget();
  }

  private static List<String> seenBy(String part) {
    ExpectedMessage.part(part).matches(Json.unquoted(MESSAGE));
    return SeenValues.all().stream().map(FieldValue::toString).toList();
  }

  @Test
  void a_value_counts_if_the_expectation_names_it() {
    assertThat(
            seenBy(
                """
                {cluster: {nodeState: 'Leader'}, configuration: {tls: true},
                 gossip: '<members Dead>', ends: {Commit: '<positive>', Abort: 0}}
                """))
        .containsExactlyInAnyOrder(
            "cluster.nodeState=Leader", "configuration.tls=true", "gossip=Dead", "ends=Commit");
  }

  @Test
  void a_value_that_could_have_been_another_does_not_count() {
    assertThat(
            seenBy(
                """
                {cluster: {nodeState: '<Leader|Follower>'}, configuration: {tls: '<flag>'},
                 gossip: '<any>', ends: {Commit: '<count>'}}
                """))
        .isEmpty();
  }

  @Test
  void nothing_counts_of_a_message_that_does_not_match() {
    assertThat(seenBy("{configuration: {tls: true, jmx: true}}")).isEmpty();
  }

  @Test
  void a_schema_allows_both_values_of_a_flag_and_each_token() {
    var schema =
        Json.unquoted(
            """
            {properties: {
              a: {properties: {tls: {type: 'boolean'}, size: {type: 'integer'}, mode: {enum: ['X']}}},
              gossip: {additionalProperties: {enum: ['Dead']}},
              ends: {properties: {Abort: {type: 'integer'}}},
              environment: {properties: {isContainer: {type: 'boolean'}}}}}
            """);

    assertThat(FieldValue.allowedBy(schema))
        .isEqualTo(
            UnseenValues.parse("a.tls=true,false a.mode=X gossip=Dead ends=Abort: why").values());
  }
}
