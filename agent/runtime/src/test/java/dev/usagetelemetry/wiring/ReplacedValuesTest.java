package dev.usagetelemetry.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What another value replaces, or a question finds, decides nothing but a "no". */
class ReplacedValuesTest {

  private static final String ENDPOINT = "endpoint=http://127.0.0.1:9/";

  @TempDir Path folder;

  private final Jvm jvm = new Jvm();

  @Test
  void a_file_that_is_named_before_another_one_can_still_opt_out() throws Exception {
    var first = Files.writeString(folder.resolve("a.properties"), "optout=true\n");
    var second = Files.writeString(folder.resolve("b.properties"), "company=Example Ltd\n");
    jvm.arguments = ENDPOINT + ",config=" + first + ",config=" + second;
    assertThat(consentFor("kafka")).isNotInstanceOf(Consent.Granted.class);
    Files.writeString(first, "company=Other Ltd\n");
    assertThat(consentFor("kafka")).isInstanceOf(Consent.Granted.class);
  }

  @Test
  void a_file_that_another_one_overrules_gives_no_value_but_can_ask_and_decline() throws Exception {
    var overruled = Files.writeString(folder.resolve("a.properties"), ENDPOINT);
    jvm.variable("USAGE_TELEMETRY_CONFIG", overruled.toString());
    assertThat(consentFor("kafka")).isInstanceOf(Consent.Granted.class);
    jvm.arguments = "config=" + Files.writeString(folder.resolve("b.properties"), "company=B");
    assertThat(consentFor("kafka")).isInstanceOf(Consent.NoEndpoint.class);
    Files.writeString(overruled, "consent=opt-in\noptin=false\n");
    assertThat(consentFor("kafka").describe()).startsWith("not opted in, since you have declined");
  }

  @ParameterizedTest
  @ValueSource(strings = {"config=no-such.properties", "opt out"})
  void another_copy_that_cannot_be_understood_has_said_no(String arguments) throws Exception {
    jvm.others.add(arguments);
    assertThat(consentFor("kafka")).isInstanceOf(Consent.OptedOut.class);
  }

  @Test
  void an_option_without_a_value_opts_out_although_a_later_one_says_false() throws Exception {
    jvm.process.options.add("-Dusage.telemetry.optout");
    jvm.process.properties.put("usage.telemetry.optout", "false");
    assertThat(consentFor("kafka")).isInstanceOf(Consent.OptedOut.class);
  }

  @Test
  void each_of_two_opt_out_variables_counts() throws Exception {
    jvm.arguments = ENDPOINT + ",opt-out-variable=ACME_NO_STATS,opt-out-variable=ACME_QUIET";
    assertThat(consentFor("kafka")).isInstanceOf(Consent.Granted.class);
    jvm.variable("ACME_NO_STATS", "true");
    assertThat(consentFor("kafka")).isNotInstanceOf(Consent.Granted.class);
  }

  @Test
  void a_question_about_a_component_does_not_opt_out_the_server() throws Exception {
    jvm.arguments = ENDPOINT;
    jvm.variable("HIKARICP_TELEMETRY_OPTOUT", "true");
    var agent = jvm.agent();
    assertThat(agent.consentFor(agent.profiles().header("hikaricp")))
        .isNotInstanceOf(Consent.Granted.class);
    assertThat(agent.consentFor(agent.profiles().header("kafka")))
        .isInstanceOf(Consent.Granted.class);
  }

  private Consent consentFor(String profile) throws Exception {
    var agent = jvm.agent();
    return agent.consentFor(agent.profiles().header(profile));
  }
}
