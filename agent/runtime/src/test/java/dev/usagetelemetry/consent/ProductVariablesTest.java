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

  @ParameterizedTest
  @CsvSource({
    "USAGE_TELEMETRY_ENABLED, false, true",
    "USAGE_TELEMETRY, off, on",
    "USAGE_TELEMETRY_MODE, Disabled, enabled",
    "USAGE_TELEMETRY_AGENT_ENABLE, 0, 1",
    "USAGE_TELEMETRY_DISABLE, true, false",
    "NO_USAGE_TELEMETRY, 1, 0",
    "sendUsageTelemetry, no, yes",
    "KAFKA_TELEMETRY_DISABLED, 1, 0",
    "KAFKA_TELEMETRY_DISABLED, '', false",
    "KAFKA_DISABLE_TELEMETRY, yes, no",
    "DISABLE_KAFKA_USAGE_TELEMETRY, true, false",
    "KAFKA_TELEMETRY_DO_NOT_SEND, true, false",
    "kafka.telemetry, none, true"
  })
  void a_guessed_name_can_say_no_but_never_yes(String name, String no, String yes) {
    process.variables.put(name, no);
    assertThat(describe()).isEqualTo("opted out by the environment variable " + name);

    process.variables.put(name, yes);
    assertThat(describe()).isEqualTo("no endpoint is set");
    assertThat(Decisions.of(process, "consent=opt-in")).isInstanceOf(Consent.NotOptedIn.class);

    process.properties.put(name, no);
    assertThat(describe()).isEqualTo("opted out by the system property " + name);
  }

  @ParameterizedTest
  @CsvSource({
    "USAGE_TELEMETRY_PORT, tcp://10.0.0.1:80",
    "USAGE_TELEMETRY_SERVICE_PORT, 0",
    "USAGE_TELEMETRY_OFF_SERVICE_HOST, 10.0.0.1",
    "KAFKA_TELEMETRY_PORT_80_TCP_PROTO, tcp",
    "USAGE_TELEMETRY, /opt/usage-telemetry-agent.jar",
    "USAGE_TELEMETRY_CONSENT, opt-out",
    "USAGE_TELEMETRY_NOTICES, false",
    "USAGE_TELEMETRY_RECEIPT, false",
    "USAGE_TELEMETRY_IDS, none",
    "USAGE_TELEMETRY_CONSOLE, never",
    "TELEMETRY_ENABLED, false",
    "NEXT_TELEMETRY_DISABLED, 1",
    "GRAFANA_USAGE_TELEMETRY_ENABLED, false",
    "KAFKA_OPENTELEMETRY_ENABLED, false",
    "KAFKA_CONFLUENT_TELEMETRY_ENABLED, false"
  })
  void a_name_of_something_else_disturbs_nothing(String name, String value) {
    process.variables.put(name, value);
    assertThat(describe()).isEqualTo("no endpoint is set");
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
    assertThat(ProductVariables.ofMessage(Set.of(Decisions.VARIABLE), Set.of(), "").in(process))
        .extracting(Statement::source)
        .containsExactly("the environment variable KAFKA_TELEMETRY_OPTOUT");
  }

  private String describe() {
    return Decisions.of(process, "").describe();
  }
}
