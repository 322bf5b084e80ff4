package dev.usagetelemetry.profile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.expression.OneServer;
import dev.usagetelemetry.model.Field;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.model.Profile;
import dev.usagetelemetry.report.FieldSet;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** A formatter may sort the keys of a profile. */
class KeyOrderTest {

  private static final JsonMapper SORTING =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .build();

  @ParameterizedTest
  @MethodSource("dev.usagetelemetry.profile.BuiltInProfiles#ids")
  void a_sorted_profile_has_the_same_fields_and_lets(String id) throws Exception {
    var written = BuiltInProfiles.read(id);
    var sorted = ProfileReader.read(sorted(BuiltInProfiles.text(id)));
    assertThat(fields(sorted)).isEqualTo(fields(written));
    assertThat(sorted.lets()).isEqualTo(written.lets());
    assertThat(PerElementLets.in(sorted.lets())).isEqualTo(PerElementLets.in(written.lets()));
  }

  @Test
  void a_let_is_read_for_each_element_if_a_later_one_that_it_uses_is() {
    var profile =
        OneServer.profile(
            """
            "let": { "big": "server[where isBig]", "isBig": "size > 1", "size": "it" }
            """);
    var sizes = List.of(1, 2, 3);
    assertThat(OneServer.read("count(big)", profile, sizes)).hasToString("2");
  }

  @Test
  void cases_in_an_array_keep_their_order() {
    var message =
        """
        { "message": { "size": { "token": [{ "server > 9": "Large" }, { "server > 1": "Small" }] } } }
        """;
    var text = sorted(message);
    var profile = OneServer.profile(text.substring(1, text.length() - 1));
    var field = (Field) Objects.requireNonNull(profile.message().get("size"));
    assertThat(((Field.Cases) field.source()).cases())
        .extracting(Field.Case::token)
        .containsExactly("Large", "Small");
  }

  private static String sorted(String json) {
    return SORTING.writeValueAsString(SORTING.readValue(json, Object.class));
  }

  private static FieldSet fields(Profile profile) {
    return FieldSet.of(profile, List.of(), Precision.EXACT, Ids.PERIOD);
  }
}
