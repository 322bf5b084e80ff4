package dev.usagetelemetry.consent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.profile.BuiltInProfiles;
import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.Settings;
import dev.usagetelemetry.settings.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProductVariablesTest {

  private final FakeProcess process = new FakeProcess();

  @ParameterizedTest
  @CsvSource({
    "kafka, KAFKA_TELEMETRY_OPTOUT",
    "Apache Kafka, APACHE_KAFKA_TELEMETRY_OPTOUT",
    "my-server.2, MY_SERVER_2_TELEMETRY_OPTOUT",
    "'--odd!! ', ODD_TELEMETRY_OPTOUT",
    "3scale, _3SCALE_TELEMETRY_OPTOUT",
    "90z, _90Z_TELEMETRY_OPTOUT",
    "--, ''"
  })
  void the_opt_out_variable_is_the_product_in_upper_snake_case(String product, String variable) {
    var names = new ArrayList<String>();
    ProductVariables.addNamed(product, names);
    assertThat(String.join(",", names)).isEqualTo(variable);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "USAGE_TELEMETRY_OPT_OUT",
        "usage_telemetry_optout",
        "do_not_track",
        "DONOTTRACK",
        "KAFKA_TELEMETRY_OPT_OUT",
        "KAFKA_TELEMETRY_OPTOUT ",
        "\"KAFKA_TELEMETRY_OPTOUT",
        "\ufeffUSAGE_TELEMETRY_OPTOUT",
        "kafka-telemetry-optout",
        "usage.telemetry.opt-out",
        "usage.telemetry.OPTOUT",
        "RHT_INSIGHTS_JAVA_OPT_OUT",
        "usage.telemetry.disabled"
      })
  void a_misspelled_name_opts_out_among_the_variables_and_the_system_properties(String name) {
    process.variables.put(name, "true");
    assertThat(describe()).isEqualTo("opted out by the environment variable " + name);
    process.variables.clear();
    process.properties.put(name, "true");
    assertThat(describe()).isEqualTo("opted out by the system property " + name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "USAGE_TELEMETRY_OPTIN",
        "USAGE_TELEMETRY_OPT_IN",
        "KAFKA_TELEMETRY_OPTIN",
        "kafka_telemetry_opt-in"
      })
  void a_no_to_an_opt_in_opts_out_even_if_nobody_asked(String name) {
    process.variables.put(name, "true");
    assertThat(describe()).doesNotContain("opted out");
    process.variables.put(name, "no");
    assertThat(describe()).isEqualTo("opted out by the environment variable " + name);
  }

  @Test
  void a_misspelled_variable_opts_out_a_component_but_one_for_all_products_does_not()
      throws Exception {
    process.variables.put("DO_NOT_TRACK", "1");
    assertThat(excludesThePool()).isFalse();
    process.variables.put("HIKARICP_TELEMETRY_OPT_OUT", "true");
    assertThat(excludesThePool()).isTrue();
    process.variables.clear();
    process.variables.put("HIKARICP_TELEMETRY_OPTIN", "false");
    assertThat(excludesThePool()).as("a no to an opt-in").isTrue();
    process.variables.put("HIKARICP_TELEMETRY_OPTIN", "true");
    assertThat(excludesThePool()).isFalse();
  }

  private boolean excludesThePool() throws Exception {
    return new ConsentState(Settings.read("", process, Map.of()), process, List.of(), List::of)
        .excludes(
            BuiltInProfiles.read("hikaricp").header(), BuiltInProfiles.read("kafka").header());
  }

  @Test
  void ignores_false_values_and_unrelated_variables() {
    process.variables.put("USAGE_TELEMETRY_OPT_OUT", "false");
    process.variables.put("OTHER_TELEMETRY_OPT_OUT", "true");
    process.variables.put("KAFKA_TELEMETRY_OPTOUT_X", "true");
    assertThat(Decisions.of(process, "")).isInstanceOf(Consent.NoEndpoint.class);
  }

  @Test
  void a_system_property_cannot_say_yes_in_the_name_of_a_variable() {
    process.properties.put("KAFKA_TELEMETRY_OPTIN", "true");
    assertThat(Decisions.of(process, "consent=opt-in,endpoint=https://example.org/"))
        .isInstanceOf(Consent.NotOptedIn.class);
    process.variables.put("KAFKA_TELEMETRY_OPTIN", "true");
    assertThat(Decisions.of(process, "consent=opt-in,endpoint=https://example.org/"))
        .isInstanceOf(Consent.Granted.class);
  }

  @Test
  void names_each_variable_once() {
    process.variables.put("KAFKA_TELEMETRY_OPTOUT", "maybe");
    process.properties.put("usage.telemetry.optout", "maybe");
    assertThat(ProductVariables.ofMessage(Set.of(Decisions.VARIABLE), "").in(process))
        .extracting(Statement::source)
        .containsExactly("the environment variable KAFKA_TELEMETRY_OPTOUT");
  }

  private String describe() {
    return Decisions.of(process, "").describe();
  }
}
