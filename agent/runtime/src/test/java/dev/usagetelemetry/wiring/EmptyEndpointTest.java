package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator empties the endpoint of a vendor's jar. */
class EmptyEndpointTest {

  private static final String VENDOR = "https://vendor.example/";
  private static final String OWN = "https://own.example/";
  private static final String VARIABLE = "USAGE_TELEMETRY_ENDPOINT";
  private static final String PROPERTY = "usage.telemetry.endpoint";

  private final Jvm jvm = new Jvm();

  @TempDir Path folder;

  @BeforeEach
  void brand() {
    jvm.brand.put("endpoint", VENDOR);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          arguments | endpoint=                     | the agent's arguments
          arguments | Endpoint = "" ,ids=none       | the agent's arguments
          arguments | endpoint=https://a/,endpoint= | the agent's arguments
          copy      | endpoint=                     | the arguments of another copy
          variable  | USAGE_TELEMETRY_ENDPOINT      | the environment
          variable  | usage_telemetry_endpoint      | the environment variable usage_telemetry_endpoint
          property  | usage.telemetry.endpoint      | the system properties
          property  | USAGE_TELEMETRY_ENDPOINT      | the system property USAGE_TELEMETRY_ENDPOINT
          file      | endpoint=                     | the configuration file
          file      | usage.telemetry.endpoint = "" | the configuration file
          overruled | endpoint=                     | the configuration file
          command   | -Dusage.telemetry.endpoint=   | the program's argument usage.telemetry.endpoint
          """)
  void it_opts_out_in_each_source_and_the_disclosure_names_it(
      String source, String text, String named) throws Exception {
    switch (source) {
      case "arguments" -> jvm.arguments = text;
      case "copy" -> jvm.others.add(text);
      case "variable" -> jvm.variable(text, "");
      case "property" -> jvm.process.properties.put(text, " ");
      case "command" -> jvm.process.properties.put("sun.java.command", "server.jar " + text);
      case "file" -> jvm.arguments = "config=" + file("a", text);
      default -> {
        jvm.arguments = "config=" + file("a", "ids=none");
        jvm.variable("USAGE_TELEMETRY_CONFIG", file("b", text));
      }
    }

    assertThat(consent(jvm.agent()).describe())
        .isEqualTo("opted out by an empty endpoint in " + named);
    assertThat(jvm.disclosure("kafka"))
        .contains(
            "You have opted out by setting an empty endpoint in " + named + ": nothing is sent.");
  }

  @Test
  void a_property_that_the_server_empties_later_counts_until_the_restart() throws Exception {
    var agent = jvm.agent();
    assertThat(destination(agent)).isEqualTo(VENDOR);

    jvm.process.properties.put(PROPERTY, "");
    assertThat(consent(agent)).isInstanceOf(Consent.OptedOut.class);

    jvm.process.properties.remove(PROPERTY);
    assertThat(consent(agent)).isInstanceOf(Consent.OptedOut.class);
  }

  @Test
  void it_wins_over_an_opt_in() throws Exception {
    jvm.arguments = "consent=opt-in,optin=true,endpoint=";

    assertThat(consent(jvm.agent())).isInstanceOf(Consent.OptedOut.class);
  }

  @Test
  void the_operators_own_endpoint_applies_beside_it_whichever_source_ranks_higher()
      throws Exception {
    jvm.arguments = "endpoint=";
    jvm.variable(VARIABLE, OWN);
    assertThat(destination(jvm.agent())).isEqualTo(OWN);

    jvm.arguments = "endpoint=" + OWN;
    jvm.variable(VARIABLE, "");
    assertThat(destination(jvm.agent())).isEqualTo(OWN);
  }

  @Test
  void it_is_not_set_if_no_other_endpoint_would_apply() throws Exception {
    jvm.brand.clear();
    jvm.variable(VARIABLE, "");

    assertThat(consent(jvm.agent())).isInstanceOf(Consent.NoEndpoint.class);
  }

  @Test
  void a_policy_still_redirects_and_its_removal_sends_nothing_to_the_vendor() throws Exception {
    jvm.variable(VARIABLE, "");
    jvm.variable("USAGE_TELEMETRY_POLICY", file("policy", "mode=redirect\nendpoint=" + OWN));
    var agent = jvm.agent();
    assertThat(destination(agent)).isEqualTo(OWN);

    file("policy", "mode=allow");
    assertThat(consent(agent).asGranted()).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"--usage.telemetry.endpoint https://a.example/", "--endpoint=", "ENDPOINT="})
  void other_words_and_other_empty_settings_change_nothing(String words) throws Exception {
    jvm.process.properties.put("sun.java.command", "server.jar " + words);
    jvm.variable("USAGE_TELEMETRY_HEADERS", "");
    jvm.variable("OTEL_EXPORTER_OTLP_ENDPOINT", "");

    assertThat(destination(jvm.agent())).isEqualTo(VENDOR);
  }

  private String file(String name, String text) throws Exception {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static String destination(AgentContext agent) throws Exception {
    var consent = consent(agent);
    return consent instanceof Consent.Granted granted
        ? granted.endpoint().toString()
        : consent.describe();
  }

  private static Consent consent(AgentContext agent) throws Exception {
    return agent.consentFor(agent.profiles().header("kafka"));
  }
}
