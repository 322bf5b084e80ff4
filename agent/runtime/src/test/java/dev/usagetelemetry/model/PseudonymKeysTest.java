package dev.usagetelemetry.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PseudonymKeysTest {
  @Test
  void every_uuid_that_the_jdk_makes_from_a_name_is_refused_however_it_is_written() {
    for (var i = 0; i < 200; i++) {
      var uuid = UUID.nameUUIDFromBytes(("cluster-" + i).getBytes(UTF_8)).toString();

      assertThat(
              Stream.of(uuid, uuid.toUpperCase(Locale.ROOT), "urn:uuid:" + uuid, "{" + uuid + "}"))
          .allMatch(key -> PseudonymKeys.lifetimeWith(key) == IdLifetime.KEY_FROM_A_NAME);
    }
  }

  @Test
  void every_random_uuid_is_used_also_beside_one_from_a_name() {
    var named = UUID.nameUUIDFromBytes(new byte[0]);

    assertThat(
            Stream.generate(UUID::randomUUID)
                .limit(200)
                .flatMap(id -> Stream.of("" + id, named + "/" + id)))
        .allMatch(key -> PseudonymKeys.lifetimeWith(key) == IdLifetime.PERIOD);
  }

  /** The UUIDs are the examples of RFC 9562 for the versions 5 and 7. */
  @ParameterizedTest
  @CsvSource({
    "2ed6657d-e927-568b-95e1-2665a8aea6a2, KEY_FROM_A_NAME",
    "017F22E2-79B0-7CC3-98C4-DC0C0C07398F, PERIOD",
    "00000000-0000-0000-0000-000000000000, PUBLIC_KEY",
    "fifteen-letters, SHORT_KEY",
    "sixteen--letters, PERIOD",
    ", KEY_ABSENT"
  })
  void a_key_decides_how_long_ids_last(String key, IdLifetime lifetime) {
    assertThat(PseudonymKeys.lifetimeWith(key)).isEqualTo(lifetime);
  }
}
