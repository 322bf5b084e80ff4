package dev.usagetelemetry.collector.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.version.PlacedVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that versions are in the order in which they came out. */
class VersionOrderTest {

  private static final List<String> IN_ORDER =
      List.of(
          "3.9.2",
          "4.0.0-SNAPSHOT",
          "4.0.0",
          "4.9.0",
          "4.10.0-alpha2",
          "4.10.0-rc1",
          "4.10.0-rc2",
          "4.10.0",
          "4.10.0.redhat-00014",
          "4.10.0.1",
          "20250101");

  @Test
  void every_pair_of_placed_versions_is_in_the_order_of_mavens_own_class() {
    var versions = new ArrayList<String>();
    for (var numbers : List.of("1.9", "2", "2.0", "2.0.0", "2.0.0.1", "2.0.1", "2.10", "483")) {
      for (var suffix :
          "|-alpha1|.Beta2|-M2|.M10|-milestone-3|.CR1|-rc1|-RC2|-SNAPSHOT|.Final|.RELEASE|.SP1"
              .split("\\|", -1)) {
        versions.add(numbers + suffix);
      }
    }

    for (var one : versions) {
      for (var other : versions) {
        var mavens =
            Integer.signum(new ComparableVersion(one).compareTo(new ComparableVersion(other)));
        assertThat(Integer.signum(placed(one).compareTo(placed(other))))
            .as("%s and %s", one, other)
            .isEqualTo(mavens);
        assertThat(mavens * Integer.signum(new VersionOrder().compare(one, other)))
            .as("%s and %s", one, other)
            .isNotNegative();
      }
    }
  }

  /** Maven takes these for different versions, but advisories and servers mean one by them. */
  @ParameterizedTest
  @CsvSource({
    "9.4.53.v20231009, 9.4.53",
    "v4.4.0, 4.4.0",
    "17.0.15+6, 17.0.15",
    "2.0.0-rc.2, 2.0.0-rc2"
  })
  void the_spelling_of_a_release_does_not_move_it(String one, String other) {
    assertThat(placed(one)).isEqualTo(placed(other)).hasSameHashCodeAs(placed(other));
  }

  private static PlacedVersion placed(String text) {
    return PlacedVersion.of(text).orElseThrow();
  }

  @Test
  void numbers_count_as_numbers_and_previews_come_before_their_release() {
    var versions = new ArrayList<>(IN_ORDER);
    Collections.shuffle(versions, new Random(1));
    versions.sort(new VersionOrder());
    assertThat(versions).isEqualTo(IN_ORDER);
  }
}
