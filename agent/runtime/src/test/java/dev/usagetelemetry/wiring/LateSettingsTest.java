package dev.usagetelemetry.wiring;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.model.Ids;
import dev.usagetelemetry.model.LogText;
import dev.usagetelemetry.model.Precision;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.settings.Key;
import dev.usagetelemetry.settings.Settings;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A system property that the server sets after the agent has read its settings. */
class LateSettingsTest {

  private static final String VENDORS_ENDPOINT = "https://vendor.example/";

  /** For each setting, a value that changes something in the JVM of {@link #vendorsJvm}. */
  private static final Map<String, String> VALUES =
      Map.ofEntries(
          entry("endpoint", "https://operator.example/"),
          entry("product", "Other"),
          entry("company", "Other Ltd"),
          entry("more-information", "https://operator.example/more"),
          entry("opt-out-variable", "QUIET"),
          entry("profiles", "FOLDER"),
          entry("first-report", "PT2H"),
          entry("interval", "P7D"),
          entry("console", "never"),
          entry("config", "FOLDER/strict.properties"),
          entry("optout", "true"),
          entry("version", "1.2.3"),
          entry("precision", "coarse"),
          entry("rotation", "again"),
          entry("ledger", "FOLDER/ledger"),
          entry("debug", "FOLDER/debug"),
          entry("consent", "opt-in"),
          entry("optin", "false"),
          entry("ids", "process"),
          entry("privacy", "strict"),
          entry("until", "2020-06-30"),
          entry("receipt", "false"),
          entry("third-party", "true"),
          entry("format", "otlp"),
          entry("headers", "X-Key=secret"),
          entry("spread", "PT1H"),
          entry("unknown-servers", "false"),
          entry("notices", "false"));

  @TempDir Path folder;

  private final Jvm jvm = vendorsJvm();

  private static Jvm vendorsJvm() {
    var jvm = new Jvm();
    jvm.brand.put("endpoint", VENDORS_ENDPOINT);
    List.of("receipt", "notices", "unknown-servers").forEach(key -> jvm.brand.put(key, "true"));
    return jvm;
  }

  static List<String> settings() {
    return Key.all();
  }

  /** The truth is a JVM that has the same value in its environment. */
  @ParameterizedTest
  @MethodSource("settings")
  void each_setting_is_either_obeyed_as_if_it_had_come_in_time_or_named(String key)
      throws Exception {
    assertThat(VALUES).as("a value to try").containsKey(key);
    var value = VALUES.get(key).replace("FOLDER", folder.toString());
    Files.writeString(folder.resolve("strict.properties"), "privacy=strict");
    var inTime = vendorsJvm();
    inTime.variable("USAGE_TELEMETRY_" + key.toUpperCase(Locale.ROOT).replace('-', '_'), value);
    var expected = behavior(inTime.agent());
    var agent = jvm.agent();
    var before = behavior(agent);
    assertThat(expected).as("the value matters").isNotEqualTo(before);

    set(key, value);

    var after = behavior(agent);
    if (after.equals(expected)) {
      assertThat(ignored(agent)).isEmpty();
    } else {
      assertThat(ignored(agent))
          .singleElement()
          .asString()
          .startsWith("setting " + key + " in the system properties has no effect")
          .doesNotContain(value);
      before.remove("consent");
      assertThat(after).as("nothing else changes").containsAllEntriesOf(before);
    }
  }

  /** The kind of consent, and the value of each getter of the settings. */
  private static Map<String, Object> behavior(AgentContext agent) throws Exception {
    var values = new TreeMap<String, Object>();
    values.put("consent", consent(agent).getClass());
    for (var getter : Settings.class.getDeclaredMethods()) {
      if (Modifier.isPublic(getter.getModifiers())
          && getter.getParameterCount() == 0
          && !getter.getName().equals("statements")) {
        values.put(getter.getName(), getter.invoke(agent.settings()));
      }
    }
    return values;
  }

  @ParameterizedTest
  @CsvSource({
    "precision, coarse, exact",
    "ids, none, period",
    "ids, none, process",
    "until, 2020-06-30, 2999-06-30",
    "receipt, false, true",
    "notices, false, true",
    "unknown-servers, false, true",
    "consent, opt-in, opt-out",
    "optout, true, false",
    "endpoint, '', https://operator.example/"
  })
  void it_cannot_grant_anything(String key, String inTime, String late) throws Exception {
    jvm.brand.remove(key);
    jvm.arguments = key + "=" + inTime;
    var agent = jvm.agent();
    var before = behavior(agent);

    set(key, late);

    assertThat(behavior(agent)).isEqualTo(before);
    assertThat(ignored(agent)).singleElement().asString().startsWith("setting " + key + " in");
  }

  @Test
  void a_late_yes_is_named_and_is_no_opt_in() throws Exception {
    jvm.brand.put("consent", "opt-in");
    var agent = jvm.agent();

    set("optin", "true");

    assertThat(consent(agent)).isInstanceOf(Consent.NotOptedIn.class);
    assertThat(ignored(agent)).singleElement().asString().contains("USAGE_TELEMETRY_OPTIN");
  }

  @ParameterizedTest
  @CsvSource({
    "endpoint, https://operator.example/",
    "endpoint, no URL",
    "privacy, strcit",
    "precision, rough",
    "ids, never",
    "until, 30.06.2027",
    "policy, /etc/policy.properties"
  })
  void nothing_is_sent_until_the_restart_if_it_cannot_be_obeyed(String key, String value)
      throws Exception {
    var agent = jvm.agent();

    set(key, value);
    assertThat(consent(agent)).isInstanceOf(Consent.OptedOut.class);
    jvm.process.properties.clear();

    assertThat(consent(agent).because())
        .startsWith("since the setting " + key + " in the system properties ")
        .doesNotContain(value);
  }

  @Test
  void the_endpoint_that_is_in_use_already_changes_nothing() throws Exception {
    var agent = jvm.agent();

    set("endpoint", VENDORS_ENDPOINT);

    assertThat(consent(agent)).isInstanceOf(Consent.Granted.class);
    assertThat(ignored(agent)).isEmpty();
  }

  @Test
  void a_policy_that_redirects_overrides_a_late_endpoint_too() throws Exception {
    var policy = "mode=redirect\nendpoint=https://own.example/";
    jvm.variable("USAGE_TELEMETRY_POLICY", Files.writeString(folder.resolve("p"), policy) + "");
    var agent = jvm.agent();

    set("endpoint", "https://operator.example/");

    assertThat(((Consent.Granted) consent(agent)).endpoint()).hasToString("https://own.example/");
    assertThat(ignored(agent)).hasSize(1);
  }

  @Test
  void each_line_of_a_late_file_is_obeyed_or_named() throws Exception {
    var agent = jvm.agent();
    var lines = "precision=coarse\ninterval=P7D\nendpoint=https://operator.example/";

    set("config", Files.writeString(folder.resolve("late.properties"), lines).toString());

    assertThat(consent(agent)).isInstanceOf(Consent.OptedOut.class);
    assertThat(agent.settings().precision()).isEqualTo(Precision.COARSE);
    assertThat(ignored(agent))
        .hasSize(2)
        .first()
        .asString()
        .startsWith("setting interval in the configuration file (late.properties, line 2)");
  }

  @Test
  void a_restriction_stays_and_a_changing_property_is_named_once() throws Exception {
    var agent = jvm.agent();
    for (var value : List.of("2999-01-01", "2999-02-02", "2999-03-03")) {
      set("until", value);
      consent(agent);
    }

    assertThat(agent.settings().until()).contains(LocalDate.parse("2999-01-01"));
    assertThat(ignored(agent)).hasSize(1);
  }

  @Test
  void turning_unknown_servers_off_stops_only_a_server_without_a_profile() throws Exception {
    var agent = jvm.agent();

    set("unknown-servers", "false");

    assertThat(consent(agent)).isInstanceOf(Consent.Granted.class);
    assertThat(agent.consentFor(agent.profiles().header("jvm")))
        .isInstanceOf(Consent.OptedOut.class);
  }

  @Test
  void the_name_of_the_fields_follows_a_restriction() throws Exception {
    var agent = jvm.agent();
    var reporter = new ServerReporter(agent, new Server("kafka"), agent.profiles().header("kafka"));
    var exact = reporter.messages().fields();

    set("privacy", "strict");
    consent(agent);

    assertThat(reporter.messages().fields())
        .isNotEqualTo(exact)
        .isEqualTo(jvm.fields("kafka").name());
  }

  @Test
  void the_arguments_of_another_copy_restrict_or_are_named() throws Exception {
    jvm.others.add("ids=none,interval=P7D");
    var agent = jvm.agent();

    assertThat(consent(agent)).isInstanceOf(Consent.Granted.class);
    assertThat(agent.settings().ids()).isEqualTo(Ids.NONE);
    assertThat(ignored(agent))
        .singleElement()
        .asString()
        .startsWith("setting interval in the arguments of another copy has no effect");
  }

  @Test
  void an_endpoint_for_another_copy_stops_the_vendors_but_not_the_operators_own() throws Exception {
    jvm.others.add("endpoint=https://operator.example/");
    assertThat(consent(jvm.agent())).isInstanceOf(Consent.OptedOut.class);

    jvm.arguments = "endpoint=https://operator.example/of-this-copy";
    assertThat(consent(jvm.agent())).isInstanceOf(Consent.Granted.class);
  }

  private void set(String key, String value) {
    jvm.process.properties.put("usage.telemetry." + key, value);
  }

  private static Consent consent(AgentContext agent) throws Exception {
    return agent.consentFor(agent.profiles().header("kafka"));
  }

  private static List<String> ignored(AgentContext agent) {
    return agent.ignoredSettings().stream().map(LogText::body).toList();
  }
}
