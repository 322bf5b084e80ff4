package dev.usagetelemetry.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AttachFailureTest {

  private static final String HOTSPOT = "7f00-7f10 r-xp 0 08:01 1 /opt/java/lib/server/libjvm.so\n";

  /** OpenJ9 has a libjvm.so too, which forwards to its own libraries. */
  private static final String OPENJ9 =
      HOTSPOT + "7f20-7f30 r-xp 0 08:01 2 /opt/java/lib/default/libj9vm29.so\n";

  @Test
  void attaches_to_a_jvm_of_its_own_kind() {
    assertThat(AttachFailure.reasonInLibraries(HOTSPOT, "OpenJDK 64-Bit Server VM")).isEmpty();
    assertThat(AttachFailure.reasonInLibraries(OPENJ9, "Eclipse OpenJ9 VM")).isEmpty();
  }

  @Test
  void refuses_a_jvm_of_another_kind_and_names_the_kind_that_works() {
    assertThat(AttachFailure.reasonInLibraries(OPENJ9, "OpenJDK 64-Bit Server VM"))
        .contains("a JDK that has OpenJ9");
    assertThat(AttachFailure.reasonInLibraries(HOTSPOT, "Eclipse OpenJ9 VM"))
        .contains("a JDK that has HotSpot");
  }
}
