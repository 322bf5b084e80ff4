package dev.usagetelemetry.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PseudonymsTest {

  private static final byte[] KEY = "Wm9va2VlcGVycyBhcmUgZ29uZQ".getBytes(UTF_8);

  /** Day 20,700 since 1970, a multiple of 90. */
  private static final Instant PERIOD_BEGINS = Instant.parse("2026-09-04T00:00:00Z");

  private static final Instant NEXT_PERIOD_BEGINS = PERIOD_BEGINS.plus(Duration.ofDays(90));

  @Test
  void a_pseudonym_stays_the_same_for_a_whole_period_in_any_time_zone() {
    var last = NEXT_PERIOD_BEGINS.minusMillis(1);
    var inTokyo = Clock.fixed(last, ZoneId.of("Asia/Tokyo"));
    assertThat(new Pseudonyms(KEY, "", inTokyo).forId("1")).isEqualTo(of("1", "", PERIOD_BEGINS));
    assertThat(of("1", "", last)).isNotEqualTo(of("1", "", NEXT_PERIOD_BEGINS));
    assertThat(of("1", "", Instant.EPOCH.minusMillis(1)))
        .as("before 1970")
        .isNotEqualTo(of("1", "", Instant.EPOCH));
  }

  @Test
  void each_key_gives_other_pseudonyms_and_is_copied() {
    var key = KEY.clone();
    var pseudonyms = new Pseudonyms(key, "", at(PERIOD_BEGINS));
    key[0]++;
    assertThat(pseudonyms.forId("1"))
        .isEqualTo(of("1", "", PERIOD_BEGINS))
        .isNotEqualTo(new Pseudonyms(key, "", at(PERIOD_BEGINS)).forId("1"));
  }

  @Test
  void different_ids_have_different_pseudonyms() {
    assertThat(IntStream.range(0, 1000).mapToObj(id -> of("" + id, "", PERIOD_BEGINS)))
        .doesNotHaveDuplicates()
        .doesNotContain(Pseudonyms.NONE)
        .allMatch(id -> id.version() == 8 && id.variant() == 2, "a custom UUID");
  }

  @Test
  void a_pseudonym_does_not_change_from_release_to_release() {
    // printf '\0\0\0\0\0\0\0\xe61' | openssl dgst -sha256 -hmac KEY, then the version and variant
    assertThat(of("1", "", PERIOD_BEGINS))
        .isEqualTo(UUID.fromString("d810e65c-65d2-884f-8d19-7b91d8b05ea2"));
  }

  @Test
  void random_keys_are_never_the_same() {
    var clock = at(PERIOD_BEGINS);
    assertThat(Pseudonyms.random("", clock).forId("1"))
        .isNotEqualTo(Pseudonyms.random("", clock).forId("1"));
  }

  @Test
  void rejects_a_key_that_could_be_guessed() {
    var name = "Test Cluster".getBytes(UTF_8);
    assertThatExceptionOfType(IllegalArgumentException.class)
        .isThrownBy(() -> new Pseudonyms(name, "", at(PERIOD_BEGINS)));
  }

  @Test
  void a_rotation_changes_pseudonyms_in_the_same_way_on_all_nodes() {
    assertThat(of("1", "2", PERIOD_BEGINS))
        .isEqualTo(of("1", "2", PERIOD_BEGINS))
        .isNotEqualTo(of("1", "", PERIOD_BEGINS))
        .isNotEqualTo(of("1", "3", PERIOD_BEGINS));
  }

  private static UUID of(String id, String rotation, Instant now) {
    return new Pseudonyms(KEY, rotation, at(now)).forId(id);
  }

  private static Clock at(Instant instant) {
    return Clock.fixed(instant, ZoneOffset.UTC);
  }
}
