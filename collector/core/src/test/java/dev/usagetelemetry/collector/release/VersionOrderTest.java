package dev.usagetelemetry.collector.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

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
  void numbers_count_as_numbers_and_previews_come_before_their_release() {
    var versions = new ArrayList<>(IN_ORDER);
    Collections.shuffle(versions, new Random(1));
    versions.sort(new VersionOrder());
    assertThat(versions).isEqualTo(IN_ORDER);
  }
}
