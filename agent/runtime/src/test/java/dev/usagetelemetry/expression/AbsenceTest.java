package dev.usagetelemetry.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Field;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AbsenceTest {

  @ParameterizedTest
  @CsvSource({
    "mode, server['mode'] has a value that the field does not list",
    "moode, server['moode'] has no value"
  })
  void distinguishes_an_unlisted_value_from_no_value(String key, String why) throws Exception {
    var profile =
        OneServer.profile(
            """
            "message": {
              "mode": { "token": "server['%s']", "of": ["Running"], "about": "Its mode" }
            }
            """
                .formatted(key));
    var server = Map.of("mode", "PLANTED");
    var field = (Field) Objects.requireNonNull(profile.message().get("mode"));

    assertThat(new Absence(OneServer.readings(profile, server)).why(field)).isEqualTo(why);
    assertThat(server).isNotEmpty();
  }
}
