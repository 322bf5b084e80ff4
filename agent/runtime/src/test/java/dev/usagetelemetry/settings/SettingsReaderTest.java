package dev.usagetelemetry.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.Precision;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsReaderTest {

  private final FakeProcess process = new FakeProcess();
  private final Path folder;

  SettingsReaderTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void uses_the_defaults_if_nothing_is_set() throws BadSetting {
    Settings settings = read(null);
    assertThat(settings.endpoint()).isEmpty();
    assertThat(settings.product()).isEmpty();
    assertThat(settings.company()).isEmpty();
    assertThat(settings.moreInformation()).isEmpty();
    assertThat(settings.optOutVariable()).isEmpty();
    assertThat(settings.profiles()).isEmpty();
    assertThat(settings.firstReport()).isEmpty();
    assertThat(settings.interval()).isEmpty();
    assertThat(settings.version()).isEmpty();
    assertThat(settings.precision()).isEqualTo(Precision.EXACT);
    assertThat(settings.rotation()).isEmpty();
    assertThat(settings.ledger()).isEmpty();
    assertThat(settings.policy()).isEmpty();
    assertThat(settings.console()).isEqualTo(ConsoleMode.AUTO);
    assertThat(settings.debug()).isEmpty();
    assertThat(settings.ids()).isEqualTo(Ids.PERIOD);
    assertThat(settings.until()).isEmpty();
    assertThat(settings.hasReceipt()).isFalse();
    assertThat(settings.isThirdParty()).isFalse();
    assertThat(settings.brandedFor()).isEmpty();
    assertThat(settings.format()).isEqualTo(Format.JSON);
    assertThat(settings.headers()).isEmpty();
    assertThat(settings.spread()).isEmpty();
  }

  @Test
  void each_setting_can_be_given_as_an_argument() throws BadSetting {
    Settings settings =
        read(
            "endpoint=https://example.org/t?a=b, product = Apache Kafka ,company=Example,"
                + "more-information=https://example.org/more,opt-out-variable=NO_THANKS,"
                + "profiles=a.json"
                + File.pathSeparator
                + "b c,first-report=PT1S,interval=P1D,console=Never,version=2.4.1,precision=coarse,rotation=2,"
                + "ledger=ledger.json,debug=debug.txt,format=otlp,spread=PT24H,"
                + "until=2027-06-30,receipt=true,ids=process,third-party=Yes");

    assertThat(settings.endpoint()).contains(Endpoint.of("https://example.org/t?a=b"));
    assertThat(settings.product()).contains("Apache Kafka");
    assertThat(settings.company()).contains("Example");
    assertThat(settings.moreInformation()).contains("https://example.org/more");
    assertThat(settings.optOutVariable()).contains("NO_THANKS");
    assertThat(settings.profiles()).isEqualTo(List.of(new File("a.json"), new File("b c")));
    assertThat(settings.firstReport()).contains(Duration.ofSeconds(1));
    assertThat(settings.interval()).contains(Duration.ofDays(1));
    assertThat(settings.version()).contains("2.4.1");
    assertThat(settings.precision()).isEqualTo(Precision.COARSE);
    assertThat(settings.rotation()).contains("2");
    assertThat(settings.ledger()).contains(new File("ledger.json"));
    assertThat(settings.policy()).isEmpty();
    assertThat(settings.console()).isEqualTo(ConsoleMode.NEVER);
    assertThat(settings.debug()).contains(new File("debug.txt"));
    assertThat(settings.ids()).isEqualTo(Ids.PROCESS);
    assertThat(settings.until()).contains(LocalDate.of(2027, 6, 30));
    assertThat(settings.hasReceipt()).isTrue();
    assertThat(settings.isThirdParty()).isTrue();
    assertThat(settings.brandedFor()).isEmpty();
    assertThat(settings.format()).isEqualTo(Format.OTLP);
    assertThat(settings.headers()).isEmpty();
    assertThat(settings.spread()).contains(Duration.ofHours(24));
  }

  @Test
  void strict_overrides_the_settings_for_precision_and_ids() throws Exception {
    var settings = read("privacy=strict,precision=exact,ids=period");
    assertThat(settings.precision()).isEqualTo(Precision.STRICT);
    assertThat(settings.ids()).isEqualTo(Ids.NONE);
  }

  @Test
  void arguments_override_properties_environment_and_file() throws Exception {
    writeConfig("product=file\ncompany=file\nfirst-report=PT4S\ninterval=PT4S\n");
    process.variables.put("USAGE_TELEMETRY_PRODUCT", "environment");
    process.variables.put("USAGE_TELEMETRY_COMPANY", "environment");
    process.variables.put("USAGE_TELEMETRY_FIRST_REPORT", "PT3S");
    process.properties.put("usage.telemetry.product", "property");
    process.properties.put("usage.telemetry.company", "property");

    Settings settings = read("product=argument");

    assertThat(settings.product()).contains("argument");
    assertThat(settings.company()).contains("property");
    assertThat(settings.firstReport()).contains(Duration.ofSeconds(3));
    assertThat(settings.interval()).contains(Duration.ofSeconds(4));
  }

  @Test
  void ignores_empty_values() throws BadSetting {
    process.variables.put("USAGE_TELEMETRY_ENDPOINT", "");
    process.properties.put("usage.telemetry.console", " ");
    process.variables.put("USAGE_TELEMETRY_CONSOLE", "always");

    assertThat(read(" ").endpoint()).isEmpty();
    assertThat(read("console=").console()).isEqualTo(ConsoleMode.ALWAYS);
  }

  @Test
  void rejects_an_overridden_file_that_cannot_be_read() throws Exception {
    process.variables.put("USAGE_TELEMETRY_CONFIG", folder.resolve("gone").toString());
    var counts = Files.writeString(folder.resolve("mine.properties"), "company=Example\n");

    assertThatThrownBy(() -> read("config=" + counts))
        .hasMessage("setting config in the environment names a file that does not exist");
  }

  @Test
  void a_vendors_jar_can_list_its_profiles_but_not_silence_the_console() throws Exception {
    assertThatThrownBy(() -> Settings.read(null, process, Map.of("console", "never")))
        .hasMessage(
            "setting console in the vendor's jar cannot be never: only an operator can choose"
                + " that");
    assertThat(
            Settings.read(null, process, Map.of(Brand.PROFILES_OF_THE_BRAND, "kafka, my-server"))
                .brandedFor())
        .containsExactly("kafka", "my-server");
  }

  @Test
  void uses_a_vendors_headers_only_for_the_vendors_endpoint() throws Exception {
    var brand = Map.of("endpoint", "https://example.com/", "format", "otlp", "headers", "X-Key=1");
    assertThat(Settings.read(null, process, brand).headers()).hasToString("[X-Key]");

    var elsewhere = Settings.read("endpoint=https://example.org/", process, brand);
    assertThat(elsewhere.headers()).isEmpty();
    assertThat(elsewhere.format()).isEqualTo(Format.JSON);
  }

  @Test
  void reads_headers_without_repeating_them_in_errors() throws Exception {
    writeConfig("headers=X-Key=s3cret\n");
    assertThat(read(null).headers()).containsExactly(new HeaderField("X-Key", "s3cret"));

    process.variables.put("USAGE_TELEMETRY_HEADERS", "s3cret");
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> read(null))
        .withMessage("setting headers in the environment is not NAME=VALUE,NAME=VALUE");
  }

  @Test
  void an_operator_can_override_a_vendors_spread() throws Exception {
    var brand = Map.of("spread", "PT24H");
    assertThat(Settings.read("spread=PT0S", process, brand).spread()).contains(Duration.ZERO);
  }

  @Test
  void ignores_unknown_properties_and_variables_with_our_prefix() throws BadSetting {
    process.variables.put("USAGE_TELEMETRY_SERVICE_HOST", "10.0.0.1");
    process.properties.put("usage.telemetry.colour", "blue");

    assertThat(read(null)).isNotNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          endpont=https://example.org/ | setting endpont in the agent's arguments is not known, did you mean "endpoint"?
          first-repot=PT1H      | setting first-repot in the agent's arguments is not known, did you mean "first-report"?
          WARNING=1             | setting warning in the agent's arguments is not known, valid here: endpoint, product, company, more-information, opt-out-variable, profiles, first-report, interval, console, config, optout, version, precision, rotation, ledger, debug, consent, optin, ids, privacy, until, receipt, third-party, format, headers, spread, unknown-servers, notices
          /home/bob=1           | setting (not a name) in the agent's arguments is not known, valid here: endpoint, product, company, more-information, opt-out-variable, profiles, first-report, interval, console, config, optout, version, precision, rotation, ledger, debug, consent, optin, ids, privacy, until, receipt, third-party, format, headers, spread, unknown-servers, notices
          optout=true,optout=false | setting optout in the agent's arguments is given twice, with different values
          console=sometimes     | setting console in the agent's arguments is not auto, always or never, but "sometimes"
          interval=24           | setting interval in the agent's arguments is not a duration from 0.1s to 3650d, such as 10s, 5m, 12h or 1d, but "24"
          interval=PT0S         | setting interval in the agent's arguments is not a duration from 0.1s to 3650d, such as 10s, 5m, 12h or 1d, but "PT0S"
          first-report=-PT1H    | setting first-report in the agent's arguments is not a duration from 0.1s to 3650d, such as 10s, 5m, 12h or 1d, but "-PT1H"
          interval=P999999999D  | setting interval in the agent's arguments is not a duration from 0.1s to 3650d, such as 10s, 5m, 12h or 1d, but "P999999999D"
          opt-out-variable=2BAD | setting opt-out-variable in the agent's arguments is not the name of an environment variable
          opt-out-variable=A_TELEMETRY_OPTIN | setting opt-out-variable in the agent's arguments is the name of a variable that opts in
          opt-out-variable=A-B  | setting opt-out-variable in the agent's arguments is not the name of an environment variable
          more-information=here | setting more-information in the agent's arguments is not an http or https URL
          more-information=javascript:alert(1) | setting more-information in the agent's arguments is not an http or https URL
          endpoint=http://example.org/ | setting endpoint in the agent's arguments must be https, since its host is not localhost, 127.x.x.x or [::1]
          endpoint=https://a:secret@example.org/ | setting endpoint in the agent's arguments must not contain a user name or password
          product=Kafka,p4ss/word | setting (not a name) in the agent's arguments has no value; write key=value,key=value (a value with a comma can be set as a system property, in the environment or in the configuration file)
          'product=a\nb'       | setting product in the agent's arguments contains a control character
          format=xml            | setting format in the agent's arguments is not json, otlp or cloudevents, but "xml"
          headers=X=s3cret      | setting headers in the agent's arguments could be read by others; set it in the environment or in a file
          spread=1M             | setting spread in the agent's arguments is not a duration from 0.1s to 3650d, such as 10s, 5m, 12h or 1d, but "1M"
          config=/no/such/file  | setting config in the agent's arguments names a file that does not exist
          """)
  void reports_a_bad_setting_with_its_source_in_one_line(String arguments, String message) {
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> read(arguments))
        .withMessage(message);
  }

  @ParameterizedTest
  @CsvSource({
    "10s, 10000",
    "0.5s, 500",
    "5m, 300000",
    "12h, 43200000",
    "12 H, 43200000",
    "1d, 86400000",
    "1h30m, 5400000",
    "1d 12h, 129600000",
    "PT5M, 300000"
  })
  void a_duration_is_a_number_with_a_unit_or_in_iso_8601(String typed, long millis)
      throws BadSetting {
    assertThat(read("interval=" + typed).interval()).contains(Duration.ofMillis(millis));
  }

  @Test
  void only_the_spread_can_be_zero() throws BadSetting {
    assertThat(read("spread=0s").spread()).isEqualTo(read("spread=PT0S").spread());
    assertThatExceptionOfType(BadSetting.class).isThrownBy(() -> read("interval=0s"));
  }

  @Test
  void names_the_source_of_a_bad_setting() throws IOException {
    process.variables.put("USAGE_TELEMETRY_CONSOLE", "x");
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> read(null))
        .withMessage("setting console in the environment is not auto, always or never, but \"x\"");

    process.properties.put("usage.telemetry.console", "x");
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> read(null))
        .withMessage(
            "setting console in the system properties is not auto, always or never, but \"x\"");

    writeConfig("colour=blue");
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> read(null))
        .withMessageStartingWith(
            "setting colour in the configuration file (agent.properties, line 1) is not known, valid"
                + " here: ");
  }

  @Test
  void a_backslash_can_join_two_lines_of_one_value_and_end_a_comment() throws Exception {
    writeConfig("more-information=\\\n  https://example.com/\n");
    assertThat(read(null).moreInformation()).contains("https://example.com/");

    writeConfig("# C:\\logs\\\ncompany=Example \\\n  Ltd\nledger=C:\\\\logs\\\\\nconsole=never\n");

    assertThat(read(null).company()).contains("Example Ltd");
    assertThat(read(null).ledger()).contains(new File("C:\\logs\\"));
  }

  @Test
  void rejects_a_huge_configuration_file() throws IOException {
    writeConfig("#".repeat(70_000));
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> read(null))
        .withMessage("setting config in the environment names a file that is larger than 64 KiB");
  }

  private void writeConfig(String content) throws IOException {
    Path file = Files.writeString(folder.resolve("agent.properties"), content);
    process.variables.put("USAGE_TELEMETRY_CONFIG", file.toString());
  }

  private Settings read(@Nullable String arguments) throws BadSetting {
    return Settings.read(arguments, process, Map.of());
  }
}
