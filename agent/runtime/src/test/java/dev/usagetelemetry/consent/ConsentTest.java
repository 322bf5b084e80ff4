package dev.usagetelemetry.consent;

import static dev.usagetelemetry.consent.Decisions.VARIABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsentTest {

  private static final String ENDPOINT = "endpoint=https://telemetry.example.org/";

  @Test
  void grants_consent_if_nobody_has_opted_out() {
    assertThat(decide(Map.of()))
        .isInstanceOfSatisfying(
            Consent.Granted.class,
            granted ->
                assertThat(granted.endpoint())
                    .isEqualTo(Endpoint.of("https://telemetry.example.org/")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {VARIABLE, "DO_NOT_TRACK", "USAGE_TELEMETRY_OPTOUT", "USAGE_TELEMETRY_DISABLED"})
  void a_clear_yes_in_any_variable_opts_out_and_a_clear_no_does_not(String variable) {
    assertOptedOut(decide(Map.of(variable, "yes")), "the environment variable " + variable);
    assertThat(decide(Map.of(variable, "OFF"))).isInstanceOf(Consent.Granted.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"maybe", "2", ""})
  void an_unclear_value_opts_out_and_is_reported(String value) {
    var source = "the environment variable " + VARIABLE;
    assertOptedOut(decide(Map.of(VARIABLE, value)), source, source);
  }

  @Test
  void a_doubt_in_a_file_is_reported_with_its_line(@TempDir Path folder) throws Exception {
    var file = Files.writeString(folder.resolve("agent.properties"), "company=A\noptout=maybe\n");
    assertOptedOut(
        Decisions.of(Map.of(), ENDPOINT + ",config=" + file),
        "optout in the configuration file",
        "optout in the configuration file (agent.properties, line 2)");
  }

  @Test
  void one_opt_out_is_enough() {
    var variables = Map.of(VARIABLE, "false", "USAGE_TELEMETRY_OPTOUT", "0", "DO_NOT_TRACK", "1");
    assertOptedOut(
        Decisions.of(variables, ENDPOINT + ",optout=false"),
        "the environment variable DO_NOT_TRACK");
  }

  @Test
  void without_an_endpoint_there_is_nothing_to_consent_to_but_an_opt_out_still_counts() {
    assertThat(Decisions.of(Map.of(), "")).isInstanceOf(Consent.NoEndpoint.class);
    assertThat(Decisions.of(Map.of(VARIABLE, "true"), "")).isInstanceOf(Consent.OptedOut.class);
  }

  @Test
  void an_environment_that_cannot_be_read_counts_as_opted_out() {
    var process =
        new FakeProcess() {
          @Override
          public Set<String> variables() {
            throw new SecurityException();
          }
        };
    assertThat(Decisions.of(process, ENDPOINT))
        .isInstanceOfSatisfying(
            Consent.OptedOut.class, out -> assertThat(out.isCertain()).isFalse());
  }

  @Test
  void an_opt_out_stays_although_the_server_removes_it() throws Exception {
    var process = new FakeProcess();
    var settings = Settings.read(ENDPOINT, process, Map.of());
    process.properties.put("usage.telemetry.optout", "true");
    var state = new ConsentState(settings, process, List.of(), List::of);
    state.decideForRecorded("kafka", Set.of(), () -> "");
    process.properties.clear();
    assertOptedOut(
        state.decideForRecorded("kafka", Set.of(), () -> ""), "optout in the system properties");
  }

  @Test
  void a_yes_for_one_recorded_product_is_none_for_the_next() throws Exception {
    var process = new FakeProcess();
    process.variables.put("KAFKA_TELEMETRY_OPTIN", "true");
    var state =
        new ConsentState(
            Settings.read(ENDPOINT + ",consent=opt-in", process, Map.of()),
            process,
            List.of(),
            List::of);
    assertThat(state.decideForRecorded("kafka", Set.of(), () -> ""))
        .isInstanceOf(Consent.Granted.class);
    assertThat(state.decideForRecorded("solr", Set.of(), () -> ""))
        .isInstanceOf(Consent.NotOptedIn.class);
  }

  @Test
  void a_policy_overrides_the_endpoint_but_not_an_opt_out() throws Exception {
    var redirect = "mode=redirect\nendpoint=https://own.example/";
    assertThat(Decisions.under(redirect, Map.of()))
        .isInstanceOfSatisfying(
            Consent.Granted.class,
            granted -> {
              assertThat(granted.endpoint()).isEqualTo(Endpoint.of("https://own.example/"));
              assertThat(granted.hasPolicyEndpoint()).isTrue();
            });
    assertThat(Decisions.under("mode=log-only", Map.of())).isEqualTo(new Consent.Forbidden());
    assertThat(Decisions.under(redirect, Map.of(VARIABLE, "true")))
        .isInstanceOf(Consent.OptedOut.class);
  }

  @Test
  void a_collection_ends_when_its_end_date_begins_in_utc() throws Exception {
    var settings = Settings.read(ENDPOINT + ",until=2027-06-30", new FakeProcess(), Map.of());
    var end = Instant.parse("2027-06-30T00:00:00Z").toEpochMilli();
    assertThat(Consent.decide(List.of(), settings, null, "kafka", null, end - 1))
        .isInstanceOf(Consent.Granted.class);
    assertThat(Consent.decide(List.of(), settings, null, "kafka", null, end).describe())
        .isEqualTo("the collection ended on 2027-06-30");
  }

  private static void assertOptedOut(Consent consent, String source, String... unclear) {
    assertThat(consent)
        .isInstanceOfSatisfying(
            Consent.OptedOut.class,
            out -> {
              assertThat(out.by().source()).isEqualTo(source);
              assertThat(out.unclearOptOuts()).containsExactly(unclear);
              assertThat(out.hasDeclinedOptIn()).isFalse();
            });
  }

  private static Consent decide(Map<String, String> variables) {
    return Decisions.of(variables, ENDPOINT);
  }
}
