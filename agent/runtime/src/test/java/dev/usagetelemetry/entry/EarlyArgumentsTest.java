package dev.usagetelemetry.entry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.settings.Key;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlyArgumentsTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        " , ",
        "endpoint=https://example.com/profiles",
        "company=Example, interval = PT12H",
        "optout=true,optout=false,",
        "first-report=soon",
      })
  void finds_no_server_setting_in_other_arguments(String arguments) {
    assertThat(EarlyArguments.haveServerSetting(arguments)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "profiles=/a.json",
        "company=Example,product=Mine",
        "interval=PT1H, config = /a",
      })
  void finds_settings_that_define_a_server(String arguments) {
    assertThat(EarlyArguments.haveServerSetting(arguments)).isTrue();
  }

  /**
   * The build writes a list for premain, so that not every JVM has to load the class that reads
   * settings.
   */
  @Test
  void premain_knows_every_setting() {
    assertThat(Dormant.SETTINGS).containsExactlyInAnyOrderElementsOf(Key.all());
  }

  @ParameterizedTest
  @ValueSource(strings = {"profile=/a.json", "optuot=true", "garbage", "=", "endpoint"})
  void treats_an_unknown_key_as_a_server_setting(String arguments) {
    assertThat(EarlyArguments.haveServerSetting(arguments)).isTrue();
  }
}
