package dev.usagetelemetry.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.LogText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MisspelledSettingsTest {

  private final FakeProcess process = new FakeProcess();

  @ParameterizedTest
  @CsvSource({
    "USAGE_TELEMETRY_PRIVCY, USAGE_TELEMETRY_PRIVACY",
    "USAGE_TELEMETRY_UNTLI, USAGE_TELEMETRY_UNTIL",
    "USAGE_TELEMETRY_FIRSTREPORT, USAGE_TELEMETRY_FIRST_REPORT",
    "USAGE_TELEMETRY_PROFILE, USAGE_TELEMETRY_PROFILES",
    "USAGE_TELEMETRY_POLICIY, USAGE_TELEMETRY_POLICY",
    "USAGE_TELEMTRY_OPTOUT, USAGE_TELEMETRY_OPTOUT",
    "USEAGE_TELEMETRY_ENDPOINT, USAGE_TELEMETRY_ENDPOINT",
    "usage.telemetry.firstReport, usage.telemetry.first-report",
    "usage-telemetry.endpoint, usage.telemetry.endpoint",
    "USAGE_TELEMETRY_ENDPOINT, usage.telemetry.endpoint"
  })
  void names_a_misspelled_setting_without_its_value(String typed, String meant) throws BadSetting {
    (meant.contains(".") ? process.properties : process.variables).put(typed, "s3cret");

    assertThat(lines()).containsExactly(typed + " is not a setting. Did you mean " + meant + "?");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "USAGE_TELEMETRY_COMPANY",
        "USAGE_TELEMETRY_OPT_OUT",
        "USAGE_TELEMETRY_ENABLED",
        "USAGE_TELEMETRY_DISABLED",
        "KAFKA_TELEMETRY_OPTOUT",
        "STAGE_TELEMETRY_OPTOUT",
        "SAGE_TELEMETRY_OPTOUT",
        "USAGE_TELEMETRY_JAR",
        "USAGE_TELEMETRY_DIR",
        "USAGE_TELEMETRY_PORT",
        "USAGE_TELEMETRY_FIRST_PORT",
        "USAGE_TELEMETRY_PORT_8080_TCP_ADDR",
        "USAGE_TELEMETRY_SERVICE_HOST",
        "USAGE_TELEMETRY_CONFIG_SERVICE_PORT"
      })
  void says_nothing_of_a_variable_that_works_or_that_others_have_set(String name)
      throws BadSetting {
    process.variables.put(name, "false");

    assertThat(lines()).isEmpty();
  }

  private List<String> lines() throws BadSetting {
    var statements = Settings.read(null, process, Map.of()).statements();
    return statements.misspelled(process).stream().map(LogText::body).toList();
  }
}
