package dev.usagetelemetry.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  /** Kafka and Elasticsearch write 16 random bytes in Base64, and Hadoop prefixes a UUID. */
  @Test
  void the_random_ids_of_real_servers_are_not_taken_for_names() {
    var random = new Random(1);
    for (var i = 0; i < 2000; i++) {
      var bytes = new byte[16];
      random.nextBytes(bytes);
      var uuid = new UUID((random.nextLong() & ~0xF000L) | 0x4000L, random.nextLong());
      assertThat(
              Stream.of(
                  Base64.getUrlEncoder().withoutPadding().encodeToString(bytes), "CID-" + uuid))
          .allMatch(key -> PseudonymKeys.lifetimeWith(key) == IdLifetime.PERIOD);
    }
  }

  /** The UUIDs are the same bytes, as Python's modules base64 and uuid write them. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "MkU3OEVBNTcwNTJENDM2Qk",
        "MkU3OEVBNTcwNTJENDM2Qg",
        "MkU3OEVBNTcwNTJENDM2Qg==",
        "Some(5L6g3nShT-eMCtK--X86sw)",
        "Optional[4L6g3nShT-eMCtK--X86sw]",
        "KafkaClusterId{value=EmptNWtoR4GGWx-BH6nGLQ}",
        "\"EmptNWtoR4GGWx-BH6nGLQ\"\r\n",
        "5L6g3nShT+eMCtK++X86sw==",
        "e4bea0de-74a1-4fe7-8c0a-d2bef97f3ab3",
        "126A6D356B684781865B1F811FA9C62D",
        "00000000000000000000000000000000",
        "CID-00000000-0000-0000-0000-000000000000"
      })
  void a_public_id_is_refused_in_any_spelling(String key) {
    assertThat(PseudonymKeys.lifetimeWith(key)).isEqualTo(IdLifetime.PUBLIC_KEY);
  }

  /** The UUIDs are the examples of RFC 9562 for the versions 5 and 7. */
  @ParameterizedTest
  @CsvSource({
    "2ed6657d-e927-568b-95e1-2665a8aea6a2, KEY_FROM_A_NAME",
    "017F22E2-79B0-7CC3-98C4-DC0C0C07398F, PERIOD",
    "00000000-0000-0000-0000-000000000000, PUBLIC_KEY",
    "00000000-0000-0000-0000-000000000000/017F22E2-79B0-7CC3-98C4-DC0C0C07398F, PERIOD",
    "00000000-0000-0000-0000-000000000000:Xk3v9fPq+2LmZ8vB/nT4yw==, PERIOD",
    "Xk3v9fPq/2LmZ8vB+nT4ywAAAAAAAAAAAAAAAAAAAAA=, PERIOD",
    "kafka/5L6g3nShT-eMCtK--X86sw/shop-production-cluster, PUBLIC_KEY",
    "Some(q7Zk-2mX_w9RtB4uLp0aXg), PERIOD",
    "fifteen-letters, SHORT_KEY",
    "q7Zk-2mX_w9RtB4u, PERIOD",
    "shop-production-cluster, NAME_AS_KEY",
    "prod-cluster-2024-eu-west-1, NAME_AS_KEY",
    "MyProductionCluster, NAME_AS_KEY",
    "K8S_ORDERS_CLUSTER_02, NAME_AS_KEY",
    "db1.frankfurt.example.com:5432, NAME_AS_KEY",
    "Produktion München Süd, NAME_AS_KEY",
    ", KEY_ABSENT"
  })
  void a_key_decides_how_long_ids_last(String key, IdLifetime lifetime) {
    assertThat(PseudonymKeys.lifetimeWith(key)).isEqualTo(lifetime);
  }
}
