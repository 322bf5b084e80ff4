package dev.usagetelemetry.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DistributionTest {

  private final FakeProcess process = new FakeProcess();

  @TempDir Path folder;

  @Test
  void a_distribution_overrides_the_vendor_but_not_the_operator() throws Exception {
    process.variables.put("USAGE_TELEMETRY_COMPANY", "operator");
    var settings = read(null, "company=distribution\nproduct=distribution\nconsent=opt-in\n");
    assertThat(settings.company()).contains("operator");
    assertThat(settings.product()).contains("distribution");
    assertThat(settings.statements().all("consent"))
        .extracting(Statement::exactSource)
        .containsExactly("consent in the distribution's defaults (defaults.properties, line 3)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          optin=true     | setting optin in the distribution's defaults (defaults.properties, line 1) can only be set by an operator; to ask first, set consent=opt-in
          optout=true    | setting optout in the distribution's defaults (defaults.properties, line 1) can only be set by an operator; to ask first, set consent=opt-in
          consent=ask    | setting consent in the distribution's defaults (defaults.properties, line 1) is not opt-out or opt-in, but "ask"
          privacy=strikt | setting privacy in the distribution's defaults (defaults.properties, line 1) can only be strict
          until=soon     | setting until in the distribution's defaults (defaults.properties, line 1) is not a date such as 2027-06-30, but "soon"
          ''             | setting defaults in the distribution's defaults names a file that is empty
          """)
  void rejects_invalid_or_forbidden_distribution_defaults(String defaults, String problem) {
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> read(null, defaults))
        .withMessage(problem);
  }

  @Test
  void an_operators_empty_endpoint_opts_out_of_the_distributions() throws Exception {
    var settings = read("endpoint=", "endpoint=https://distribution.example/");

    assertThat(settings.usesDefaultEndpoint()).isTrue();
    assertThat(EmptyEndpoint.optOuts(settings.statements().all(), process))
        .extracting(Statement::source)
        .containsExactly("an empty endpoint in the agent's arguments");
  }

  @Test
  void a_distributions_empty_endpoint_is_no_opt_out() throws Exception {
    var settings = read(null, "endpoint=\nendpoint=https://distribution.example/");

    assertThat(EmptyEndpoint.optOuts(settings.statements().all(), process)).isEmpty();
  }

  private Settings read(@Nullable String arguments, String defaults) throws Exception {
    var file = Files.writeString(folder.resolve("defaults.properties"), defaults);
    return Settings.read(
        arguments, process, Map.of("company", "vendor", "product", "vendor"), file.toFile());
  }
}
