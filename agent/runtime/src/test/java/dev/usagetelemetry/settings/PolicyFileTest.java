package dev.usagetelemetry.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Policy;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyFileTest {

  @TempDir Path folder;

  private final List<LogText> notes = new ArrayList<>();

  /** Whoever has planted a policy could remove it before the agent asks who may write it. */
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the variable counts there")
  void names_the_file_that_it_has_read_and_not_the_one_that_it_has_ignored() throws Exception {
    var planted = Files.writeString(folder.resolve("planted"), "mode=log-only").toFile();
    var sources = new ArrayList<File>();
    assertThat(PolicyFile.read(new File[] {planted}, "ignored", notes, sources)).isPresent();
    assertThat(sources).containsExactly(planted);
  }

  @Test
  void without_a_file_there_is_no_policy() throws Exception {
    assertThat(
            PolicyFile.read(
                new File[] {folder.resolve("none").toFile()}, null, notes, new ArrayList<>()))
        .isEmpty();
  }

  @Test
  void reads_the_modes_off_log_only_and_redirect() throws Exception {
    assertThat(readPolicy("mode=off")).isEqualTo(new Policy(Policy.Mode.OFF, null));
    assertThat(readPolicy("mode = log-only")).isEqualTo(new Policy(Policy.Mode.LOG_ONLY, null));
    assertThat(readPolicy("mode=redirect\nendpoint=https://own.example/t"))
        .isEqualTo(new Policy(Policy.Mode.REDIRECT, Endpoint.of("https://own.example/t")));
  }

  @Test
  void the_standard_location_overrides_the_variable() throws Exception {
    var standard = Files.writeString(folder.resolve("standard"), "mode=off");
    var named = Files.writeString(folder.resolve("named"), "mode=log-only");
    assertThat(
            PolicyFile.read(
                new File[] {standard.toFile()}, named.toString(), notes, new ArrayList<>()))
        .contains(new Policy(Policy.Mode.OFF, null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mode=of                                | setting mode in FILE, line 1) is not off, log-only, redirect, allow or opt-in, but "of"
          ''                                     | setting mode in the policy file is not off, log-only, redirect, allow or opt-in
          mode=redirect                          | setting endpoint in the policy file is not an https URL
          mode=redirect;endpoint=http://a.b/     | setting endpoint in FILE, line 2) must be https, since its host is not localhost, 127.x.x.x or [::1]
          mode=log-only;mode=redirect;endpoint=http://127.0.0.1:1/ | setting mode in FILE, line 2) is given twice, with different values
          mode=\\u12                             | setting mode in FILE, line 1) has a malformed \\u escape
          mode=redirect;endpoint=https://a.example/;products=kafka | setting products in FILE, line 3) is not valid in this mode, valid: mode, endpoint, format, headers, service-from
          mode=allow                             | setting mode in FILE, line 1) allows nothing: list products, endpoints or sections
          mode=log-only;service-from=NAME        | setting service-from in FILE, line 2) is not valid in this mode, valid: mode
          mode=redirect;endpoint=https://a.example/;service-from=$NAME | setting service-from in FILE, line 3) is not the name of an environment variable, such as OTEL_SERVICE_NAME
          mode=redirect;endpoint=https://a.example/;headers=Bearer secret | setting headers in FILE, line 3) is not NAME=VALUE,NAME=VALUE
          mode=allow;products=                   | setting products in FILE, line 2) has an empty item
          mode=allow;products=kafka,,tomcat      | setting products in FILE, line 2) has an empty item
          mode=allow;endpoints=http://a.b/       | setting endpoints in FILE, line 2) must be https, since its host is not localhost, 127.x.x.x or [::1]
          mode=allow;products=kafka;optin=maybe  | setting optin in FILE, line 3) can only be true; to send nothing, set mode=log-only
          mode=allow;products=kafka;optin=false  | setting optin in FILE, line 3) can only be true; to send nothing, set mode=log-only
          mode=opt-in;optin=true                 | setting optin in FILE, line 2) is not valid in this mode, valid: mode
          mode=off;interval=PT1H                 | setting interval in FILE, line 2) is not known, valid here: mode, endpoint, format, headers, service-from, products, endpoints, sections, optin
          mode=off;[telemetry]                   | setting (not a name) in FILE, line 2) is not known, valid here: mode, endpoint, format, headers, service-from, products, endpoints, sections, optin
          """)
  void rejects_an_invalid_policy(String content, String problem) {
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() -> readPolicy(content.replace(';', '\n')))
        .withMessage(problem.replace("FILE", "the policy file (policy"));
  }

  @Test
  void ignores_a_byte_order_mark() throws Exception {
    assertThat(readPolicy("\uFEFFmode=off").isOff()).isTrue();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links")
  void rejects_an_unusable_file_in_the_standard_location() throws Exception {
    var link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("gone"));
    assertRejected(
        link,
        "is a broken link or one that this user cannot follow,"
            + " or is below such a link or a file");
    assertRejected(
        Files.writeString(folder.resolve("file"), "").resolve("policy.properties"),
        "is a broken link or one that this user cannot follow,"
            + " or is below such a link or a file");
    assertRejected(folder, "names a file that is a folder");
    assertRejected(Path.of("/dev/null"), "names a file that is not a regular file");
  }

  @Test
  void the_file_named_by_the_variable_must_exist() {
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(() ->
            PolicyFile.read(
                new File[] {folder.resolve("none").toFile()},
                folder.resolve("gone").toString(),
                notes,
                new ArrayList<>()))
        .withMessage("setting policy in the environment names a file that does not exist");
  }

  @Test
  void each_system_has_a_standard_location() {
    var process = new FakeProcess();
    process.properties.put("os.name", "of no matter, since the host can change it");
    assertThat(PolicyFile.standardPlaces('/', false, process))
        .containsExactly(new File("/etc/usage-telemetry/policy.properties"));
    assertThat(PolicyFile.standardPlaces('/', true, process))
        .containsExactly(
            new File("/Library/Application Support/usage-telemetry/policy.properties"));
  }

  @Test
  void on_windows_a_variable_can_add_a_location_but_not_replace_the_usual_one() {
    var process = new FakeProcess();
    var usual = new File("C:\\ProgramData\\usage-telemetry\\policy.properties");
    assertThat(PolicyFile.standardPlaces('\\', false, process)).containsExactly(usual);
    process.variables.put("ProgramData", "c:\\programdata");
    assertThat(PolicyFile.standardPlaces('\\', false, process)).containsExactly(usual);
    process.variables.put("ProgramData", "D:\\Data");
    assertThat(PolicyFile.standardPlaces('\\', false, process))
        .containsExactly(usual, new File("D:\\Data\\usage-telemetry\\policy.properties"));
  }

  @ParameterizedTest
  @CsvSource({
    "mode=allow;products=kafka, mode=allow;products=kafka, ALLOW",
    "mode=opt-in, mode=allow;products=kafka, LOG_ONLY",
    "mode=log-only, mode=redirect;endpoint=https://a.example/, LOG_ONLY",
    "mode=redirect;endpoint=https://a.example/, mode=off, OFF"
  })
  void a_second_location_can_only_restrict(String first, String second, Policy.Mode mode)
      throws Exception {
    var usual = Files.writeString(folder.resolve("usual"), first.replace(';', '\n'));
    var added = Files.writeString(folder.resolve("added"), second.replace(';', '\n'));
    assertThat(
            PolicyFile.read(
                new File[] {usual.toFile(), added.toFile()}, null, notes, new ArrayList<>()))
        .hasValueSatisfying(policy -> assertThat(policy.mode()).isEqualTo(mode));
  }

  private void assertRejected(Path standard, String problem) {
    assertThatExceptionOfType(BadSetting.class)
        .isThrownBy(
            () -> PolicyFile.read(new File[] {standard.toFile()}, null, notes, new ArrayList<>()))
        .withMessage("setting policy in the standard location " + problem);
  }

  private Policy readPolicy(String content) throws Exception {
    var file = Files.writeString(folder.resolve("policy"), content);
    return PolicyFile.read(
            new File[] {folder.resolve("none").toFile()}, file.toString(), notes, new ArrayList<>())
        .orElseThrow();
  }
}
