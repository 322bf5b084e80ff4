package dev.usagetelemetry.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NoticeSettingsTest {

  /** A vendor's start script may write the arguments, which outrank the environment. */
  @ParameterizedTest
  @CsvSource({
    "'',    '',   '',    false, true",
    "true,  '',   '',    true,  true",
    "false, '',   true,  true,  true",
    "false, '',   '',    false, true",
    "true,  '',   false, false, false",
    "'',    true, off,   false, false"
  })
  void an_operator_can_always_turn_them_off(
      String vendor, String argument, String variable, boolean asks, boolean saysEndOfSupport)
      throws Exception {
    var process = new FakeProcess();
    process.variables.put("USAGE_TELEMETRY_NOTICES", variable);
    var brand = SettingsFile.read(("support-ends=2028-06-30\nnotices=" + vendor).getBytes(UTF_8));

    var settings = Settings.read("notices=" + argument, process, brand);

    assertThat(settings.asksForNotices()).isEqualTo(asks);
    assertThat(settings.supportEnds().isPresent()).isEqualTo(saysEndOfSupport);
  }
}
