package dev.usagetelemetry.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.usagetelemetry.model.ConsoleMode;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import java.io.File;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.SetSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files and variables as people, Windows and container platforms type and save them. */
class TypedSettingsTest {

  private final FakeProcess process = new FakeProcess();
  private final List<LogText> notes = new ArrayList<>();

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "OPTOUT=true",
        "OptOut = TRUE",
        "optout true",
        "optout",
        "opt-out: yes",
        "\"optout\"=\"true\"",
        "usage.telemetry.optout=1",
        "USAGE_TELEMETRY_OPTOUT=true",
        "\t optout\t=\ton \r"
      })
  void an_opt_out_is_found_however_its_key_is_typed(String line) throws Exception {
    assertThat(config("company=Example\n" + line + "\nconsole=never").statements().all(Key.OPTOUT))
        .extracting(Statement::exactSource)
        .containsExactly("optout in the configuration file (agent.properties, line 2)");
  }

  /** {@code ⏎} ends a line. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          comapny=Example               | setting comapny in FILE, line 1) is not known, did you mean "company"?
          console=never⏎[telemetry]     | setting (not a name) in FILE, line 2) is not known
          console=never⏎; a comment     | setting (not a name) in FILE, line 2) is not known
          config=other                  | setting config in FILE, line 1) cannot name another file
          product=\\u12                 | setting product in FILE, line 1) has a malformed \\u escape
          optin=true⏎optin=false        | setting optin in FILE, line 2) is given twice, with different values
          ledger=logs\\today.jsonl      | setting ledger in FILE, line 1) has a tab or line end, as \\t and \\n mean in a file; write / or \\\\
          ledger=D:\\logs\\⏎optout=true | setting ledger in FILE, line 1) ends with a backslash, which hides line 2; write D:/logs for D:\\logs\\
          """)
  void names_the_line_of_a_mistake(String text, String message) {
    assertBad(
        text.replace('⏎', '\n'),
        message.replace("FILE", "the configuration file (agent.properties"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ledger=D:\\logs\\\noptout true",
        "ledger=D:\\logs\\\n  optout",
        "ledger=D:\\logs\\\n# a comment",
        "ledger=C:\\\\logs\\\noptout=true\n",
        "company=Example\\\r\n  console = never\r\n",
        "company=Example \\\nexport optout=true",
        "company=Example \\\n# optout=true",
        "company=Example \\\n-Dusage.telemetry.optout",
        "company=Example \\\nDO_NOT_TRACK=1"
      })
  void a_backslash_cannot_hide_the_next_line(String text) {
    assertBad(text, "line 1) ends with a backslash, which hides line 2");
  }

  @ParameterizedTest
  @CsvSource({
    "C:\\logs\\ledger.jsonl, C:\\logs\\ledger.jsonl",
    "C:\\temp\\new\\users.jsonl, C:\\temp\\new\\users.jsonl",
    "\"C:\\temp\\ledger.jsonl\", C:\\temp\\ledger.jsonl",
    "\\\\server\\share\\ledger.jsonl, \\\\server\\share\\ledger.jsonl",
    "C:\\\\logs\\\\ledger.jsonl, C:\\logs\\ledger.jsonl",
    "C\\:\\\\logs\\\\M\\u0069ller, C:\\logs\\Miller",
    "C:/logs/ledger.jsonl, C:/logs/ledger.jsonl",
    "logs\\ledger.jsonl, logs\\ledger.jsonl"
  })
  void a_path_of_windows_stays_a_path(String typed, String path) throws Exception {
    assertThat(config("ledger=" + typed).ledger()).contains(new File(path));
  }

  @Test
  void quotes_do_not_count_in_any_value() throws Exception {
    process.variables.put("USAGE_TELEMETRY_ENDPOINT", "\"http://127.0.0.1:8329/x\"");
    process.variables.put("USAGE_TELEMETRY_COMPANY", "\"Example Ltd\"");
    process.variables.put("USAGE_TELEMETRY_HEADERS", "Authorization=\"Bearer abc\"");
    process.variables.put("USAGE_TELEMETRY_FIRST_REPORT", "'PT0.2S'");
    process.properties.put("usage.telemetry.console", "\u201cNever\u201d");
    var settings = Settings.read("product='My Server'", process, Map.of());
    assertThat(settings.endpoint()).contains(Endpoint.of("http://127.0.0.1:8329/x"));
    assertThat(settings.company()).contains("Example Ltd");
    assertThat(settings.headers()).containsExactly(new HeaderField("Authorization", "Bearer abc"));
    assertThat(settings.firstReport()).contains(Duration.ofMillis(200));
    assertThat(settings.console()).isEqualTo(ConsoleMode.NEVER);
    assertThat(settings.product()).contains("My Server");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "UTF-16BE"})
  void reads_what_notepad_and_powershell_save(String charset) throws Exception {
    var text = "\ufeffcompany=Müller\r\nconsole=never\r\n".getBytes(Charset.forName(charset));
    var file = Files.write(folder.resolve("agent.properties"), text);
    var settings = Settings.read("config=" + file, process, Map.of());
    assertThat(settings.company()).contains("Müller");
    assertThat(settings.console()).isEqualTo(ConsoleMode.NEVER);
  }

  @Test
  void names_a_file_in_another_encoding() throws Exception {
    var file = folder.resolve("agent.properties");
    Files.write(file, "company=Müller\noptout=true".getBytes(StandardCharsets.ISO_8859_1));
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> Settings.read("config=" + file, process, Map.of()))
        .withMessageContaining("names a file that is not UTF-8 text");
  }

  @Test
  void shows_joiners_which_names_in_sinhala_persian_and_hindi_need() throws Exception {
    assertThat(config("company=ශ්\u200dරී ලංකා").company()).contains("ශ්\u200dරී ලංකා");
  }

  @Test
  void the_last_of_two_values_counts_unless_it_is_about_consent() throws Exception {
    var settings = config("company=A\nconsole=never\ncompany=B\nconsole=Never\n");
    assertThat(settings.company()).contains("B");
    assertThat(settings.statements().notes())
        .extracting(LogText::body)
        .containsExactly(
            "setting company in the configuration file (agent.properties, line 3) replaces an"
                + " earlier one in the same place");
    assertThat(config("optout=true\noptout=YES").statements().notes()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "P0D", "PT0S", "pt0s"})
  void a_spread_of_zero_can_be_typed_in_each_way(String zero) throws Exception {
    assertThat(config("spread=" + zero).spread()).contains(Duration.ZERO);
  }

  @Test
  void profiles_can_be_separated_by_a_comma_unless_a_file_has_one() throws Exception {
    var odd = Files.writeString(folder.resolve("a,b.json"), "{}");
    process.variables.put("USAGE_TELEMETRY_PROFILES", "a.json, b.json");
    assertThat(Settings.read(null, process, Map.of()).profiles())
        .containsExactly(new File("a.json"), new File("b.json"));
    process.variables.put("USAGE_TELEMETRY_PROFILES", odd.toString());
    assertThat(Settings.read(null, process, Map.of()).profiles()).containsExactly(odd.toFile());
  }

  @Test
  @SetSystemProperty(key = "usage.telemetry.policy", value = "x")
  void a_system_property_for_the_policy_is_refused_although_premain_does_not_note_it() {
    var now = new ProcessValues.OfThisProcess(Map.of());
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> Settings.read(null, now, Map.of()))
        .withMessage(
            "setting policy in the system properties works only as the variable"
                + " USAGE_TELEMETRY_POLICY");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mode=Redirect", "Mode=redirect", "MODE = \"REDIRECT\"", "mode redirect"})
  void the_letter_case_of_a_policy_does_not_count(String mode) throws Exception {
    assertThat(policy(mode + "\nEndpoint=http://127.0.0.1:8329/own").endpoint())
        .contains(Endpoint.of("http://127.0.0.1:8329/own"));
  }

  @Test
  void a_policy_allows_items_however_they_are_typed_and_names_what_no_id_can_equal()
      throws Exception {
    var vendor = Optional.of(Endpoint.of("https://vendor.example/"));
    var policy = policy("mode=allow\nproducts=Kafka,\"job-server\"");
    assertThat(policy.allowsSending("kafka", vendor)).isTrue();
    assertThat(policy.allowsSending("job-server", vendor)).isTrue();
    assertThat(policy.allowsSending("tomcat", vendor)).isFalse();
    assertThat(notes).isEmpty();

    assertThat(policy("mode=allow\nproducts=Apache Kafka").allowsSending("kafka", vendor))
        .isFalse();
    assertThat(notes)
        .extracting(LogText::body)
        .containsExactly(
            "setting products in the policy file (policy, line 2) lists \"Apache Kafka\", which"
                + " cannot be the id of a product");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://vendor.example",
        "https://vendor.example/",
        "HTTPS://Vendor.Example:443/",
        "\"https://vendor.example\""
      })
  void a_policy_allows_an_endpoint_however_its_url_is_typed(String url) throws Exception {
    var policy = policy("mode=allow\nendpoints=" + url);
    assertThat(policy.allowsSending("x", Optional.of(Endpoint.of("https://vendor.example/"))))
        .isTrue();
    assertThat(policy.allowsSending("x", Optional.of(Endpoint.of("https://vendor.example/b"))))
        .isFalse();
  }

  @Test
  void a_comment_behind_a_value_is_no_part_of_it() throws Exception {
    var settings =
        config(
            "endpoint=https://example.com/x  # ours\ncompany=Shop #1\t## the name\nledger=a #\n");

    assertThat(settings.endpoint()).contains(Endpoint.of("https://example.com/x"));
    assertThat(settings.company()).contains("Shop #1");
    assertThat(settings.ledger()).contains(new File("a"));
  }

  @Test
  void a_comment_that_is_not_cut_off_is_named_and_never_turns_a_doubt_into_a_yes()
      throws Exception {
    assertBad("endpoint=https://example.com/x #ours", "put the comment on a line of its own");
    assertThat(config("optout=false # for now").statements().all(Key.OPTOUT))
        .singleElement()
        .matches(Statement::optsOut);
  }

  private Policy policy(String text) throws Exception {
    var file = Files.writeString(folder.resolve("policy"), text);
    var nowhere = new File[] {folder.resolve("none").toFile()};
    return PolicyFile.read(nowhere, file.toString(), notes, new ArrayList<>()).orElseThrow();
  }

  private Settings config(String text) throws Exception {
    var file = Files.writeString(folder.resolve("agent.properties"), text);
    return Settings.read("config=" + file, process, Map.of());
  }

  private void assertBad(String text, String message) {
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> config(text))
        .withMessageContaining(message);
  }
}
