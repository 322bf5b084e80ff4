package dev.usagetelemetry.entry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class StartChecksTest {

  @ParameterizedTest
  @ValueSource(strings = {"1.8", "9", "11", "16", "17", "21", "25", "100"})
  void java_8_and_newer_passes(String version) {
    assertThat(Premain.isTooOld(version)).isFalse();
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"1.7", "1.6", "1.", "", "twelve", "17.0.1"})
  void rejects_older_and_unknown_versions_with_advice(String version) {
    assertThat(Premain.isTooOld(version)).isTrue();
    assertThat(SteppingAside.TOO_OLD.with(version))
        .contains("Java 8 or newer")
        .contains("USAGE_TELEMETRY_DISABLED=true")
        .doesNotContain("\n")
        .doesNotContain("WARNING");
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "TRUE", "1", "yes", "on", "On", "\"true\"", " true "})
  void a_clear_yes_switches_the_agent_off(String value) {
    assertThat(Premain.isSwitchedOff(value)).isTrue();
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"false", "0", "no", "off", "'off'", "maybe", ""})
  void a_clear_no_leaves_the_agent_on_and_a_doubt_only_opts_out(String value) {
    assertThat(Premain.isSwitchedOff(value)).isFalse();
  }

  @Test
  void a_jvm_without_a_dispatcher_has_no_agent_yet() {
    assertThat(Premain.isAttachedAlready()).isFalse();
    assertThat(SteppingAside.ATTACHED_ALREADY.template)
        .contains("-javaagent")
        .contains("USAGE_TELEMETRY_DISABLED=true")
        .doesNotContain("\n");
  }
}
