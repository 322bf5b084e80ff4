package dev.usagetelemetry.consent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.ProfileHeader;
import dev.usagetelemetry.profile.BuiltInProfiles;
import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.Settings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Spring application with one setting, deployed into a WildFly. */
class ProductOptOutsTest {

  private final FakeProcess process = new FakeProcess();
  private int timesRead;
  private int valuesRead;

  @ParameterizedTest
  @CsvSource({
    "usage.telemetry.opt-out, '', true",
    "doNotTrack, 1, true",
    "usage.telemetry.disabled, true, true",
    "wildfly.telemetry.optout, yes, true",
    "spring.boot.telemetry.optout, yes, true",
    "usage.telemetry.optIn, no, true",
    "rht.insights.java.opt-out, true, true",
    "usage.telemetry.enabled, false, true",
    "usage.telemetry, off, true",
    "spring.boot.telemetry.disable, true, true",
    "usage.telemetry.enabled, true, false",
    "management.opentelemetry.enabled, false, false",
    "hikaricp.telemetry.enabled, false, false",
    "do.not.track, false, false",
    "kafka.telemetry.optout, true, false",
    "hikaricp.telemetry.optout, true, false",
    "-, false, false"
  })
  void a_name_counts_there_as_it_does_as_a_system_property(String name, String value, boolean out)
      throws Exception {
    assertThat(state("", name, value).decide(header("wildfly"), null).describe())
        .isEqualTo(
            out
                ? "opted out by " + name + " in the application's configuration"
                : "no endpoint is set");
    process.properties.put(name, value);
    assertThat(state("", "other", "").decide(header("wildfly"), null) instanceof Consent.OptedOut)
        .isEqualTo(out);
  }

  @Test
  void the_variable_of_a_component_takes_only_that_out() throws Exception {
    var state = state("", "hikaricp.telemetry.opt-out", "true");

    assertThat(state.excludes(header("hikaricp"), header("wildfly"))).isTrue();
    assertThat(state.excludes(header("agroal"), header("wildfly"))).isFalse();
  }

  @Test
  void an_application_cannot_opt_in() throws Exception {
    var state = state("consent=opt-in", "usage.telemetry.optin", "true");

    assertThat(state.decide(header("wildfly"), () -> "")).isInstanceOf(Consent.NotOptedIn.class);
  }

  @Test
  void after_an_opt_out_no_configuration_is_read() throws Exception {
    var state = state("optout=true", "other", "");

    state.decide(header("wildfly"), null);
    state.excludes(header("hikaricp"), header("wildfly"));

    assertThat(timesRead).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "usage.telemetry.privacy, privacy, PRIVACY",
    "usage.telemetry.endpoint, endpoint, ENDPOINT",
    "usage.telemetry.firstReport, first-report, FIRST_REPORT",
    "USAGE_TELEMETRY_UNTIL, until, UNTIL",
    "usage.telemetry.profiles[0], profiles, PROFILES",
    "usage.telemetry.headers.SECRET, headers, HEADERS",
    "usage.telemetry.policy, policy, POLICY"
  })
  void another_setting_is_named_with_its_variable_and_its_value_is_not_read(
      String name, String key, String variable) throws Exception {
    var state = state("", name, "SECRET");

    assertThat(state.decide(header("wildfly"), null).describe()).isEqualTo("no endpoint is set");
    assertThat(state.ignoredSettings())
        .singleElement()
        .hasToString(
            "Usage telemetry: usage.telemetry.%s has no effect in an application's configuration."
                + " Use the environment variable USAGE_TELEMETRY_%s instead",
            key, variable);
    assertThat(valuesRead).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "usage.telemetry.optin, true, 1",
    "usage.telemetry.optin, false, 0",
    "usage.telemetry.consent, opt-in, 1",
    "usage.telemetry.consent, deny, 0",
    "usage.telemetry.optout, false, 0",
    "usage.telemetry.enabled, true, 0",
    "usage.telemetry.port, 80, 0",
    "shop.privacy, strict, 0"
  })
  void consent_is_named_unless_it_opts_out_and_another_programs_property_never_is(
      String name, String value, int lines) throws Exception {
    var state = state("", name, value);
    state.decide(header("wildfly"), null);
    state.excludes(header("hikaricp"), header("wildfly"));

    assertThat(state.ignoredSettings()).hasSize(lines);
  }

  @Test
  void a_variable_or_a_system_property_that_the_framework_lists_is_not_named() throws Exception {
    process.variables.put("USAGE_TELEMETRY_FIRST_REPORT", "1s");
    process.properties.put("usage.telemetry.privacy", "strict");
    for (var name : List.of("usage.telemetry.first.report", "usage.telemetry.privacy")) {
      var state = state("", name, "");
      state.decide(header("wildfly"), null);

      assertThat(state.ignoredSettings()).isEmpty();
    }
  }

  private ConsentState state(String arguments, String name, String value) throws Exception {
    var known =
        List.of(header("wildfly"), header("spring-boot"), header("kafka"), header("hikaricp"));
    var products =
        new Products() {
          @Override
          public List<ProfileHeader> known() {
            return known;
          }

          @Override
          public Set<String> around(ProfileHeader reporting) {
            return Set.of("wildfly", "spring-boot");
          }

          @Override
          public Activity activityOf(ProfileHeader product, ProfileHeader reporting) {
            return Activity.LOADED;
          }

          @Override
          public boolean hasConfiguration(ProfileHeader product) {
            return product.hasConfiguration();
          }

          @Override
          public List<Map.Entry<String, String>> configured(
              ProfileHeader of, String subject, Predicate<String> isSought) {
            timesRead++;
            if (!isSought.test(name)) {
              return List.of();
            }
            valuesRead++;
            return List.of(Map.entry(name, value));
          }
        };
    var settings = Settings.read(arguments, new FakeProcess(), Map.of());
    return new ConsentState(settings, process, List.of(), products);
  }

  private static ProfileHeader header(String id) throws Exception {
    return BuiltInProfiles.read(id).header();
  }
}
