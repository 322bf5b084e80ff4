package dev.usagetelemetry.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.recognize.Server;
import dev.usagetelemetry.transmit.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The policy changes while Kafka runs. In a policy's text, a blank stands for a line end. */
class ChangedPolicyTest {

  private static final String VENDOR = "https://vendor.example/";
  private static final String OWN = "https://own.example/";
  private static final String NONE = "none";
  private static final String ALLOW = "mode=allow products=kafka";
  private static final String REDIRECT = "mode=redirect endpoint=" + OWN;
  private static final String LABELING = REDIRECT + " service-from=APP";
  private static final String FORBIDDEN = "forbidden by the policy of the organization";
  private static final String NOT_OPTED_IN = "not opted in, since you have not opted in";
  private static final String NEEDS_RESTART =
      "nothing is sent, since the policy has changed in a way that needs a restart";

  @TempDir Path folder;
  private final Jvm jvm = new Jvm();
  private AgentContext agent;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ALLOW + "|" + ALLOW + "|" + VENDOR,
        ALLOW + "|#comment " + ALLOW + ",tomcat|" + VENDOR,
        ALLOW + "|none|" + VENDOR,
        ALLOW + "|mode=log-only|" + FORBIDDEN,
        ALLOW + "|mode=allow products=tomcat|" + FORBIDDEN,
        ALLOW + "|mode=allow endpoints=" + OWN + "|" + FORBIDDEN,
        ALLOW + "|mode=opt-in|" + NOT_OPTED_IN,
        "none|mode=off|" + FORBIDDEN,
        "none|" + ALLOW + "|" + VENDOR,
        "none|" + REDIRECT + "|" + NEEDS_RESTART,
        "mode=log-only|none|" + FORBIDDEN,
        "mode=log-only|" + REDIRECT + "|" + FORBIDDEN,
        "mode=opt-in|" + ALLOW + " optin=true|" + NOT_OPTED_IN,
        REDIRECT + " headers=A=old|" + REDIRECT + " headers=A=new|" + OWN,
        REDIRECT + "|mode=redirect endpoint=https://OWN.example:443|" + OWN,
        REDIRECT + "|mode=redirect endpoint=https://other.example/|" + NEEDS_RESTART,
        REDIRECT + "|none|" + NEEDS_RESTART,
        REDIRECT + "|" + ALLOW + "|" + NEEDS_RESTART
      })
  void a_message_leaves_only_where_both_policies_allow_it(String before, String after, String then)
      throws Exception {
    start(before);
    policy(after);

    assertThat(outcome()).isEqualTo(then);
  }

  @Test
  void only_the_sections_of_both_policies_leave() throws Exception {
    start("mode=allow sections=version,environment");
    policy("mode=allow sections=version,topics");

    assertThat(consent().limits().covers("version")).isTrue();
    assertThat(consent().limits().covers("environment.coreCount")).isFalse();
    assertThat(consent().limits().covers("topics.count")).isFalse();
  }

  @Test
  void a_message_may_later_go_only_to_the_endpoints_of_both_policies() throws Exception {
    start("mode=allow endpoints=" + VENDOR + "," + OWN + ",https://first.example/");
    policy("mode=allow endpoints=" + VENDOR + "," + OWN + ",https://second.example/");

    assertThat(consent().limits().endpoints())
        .map(Object::toString)
        .containsExactlyInAnyOrder(VENDOR, OWN);
  }

  @Test
  void a_policy_can_take_back_its_opt_in() throws Exception {
    jvm.brand.put("consent", "opt-in");
    start(ALLOW + " optin=true");
    assertThat(outcome()).isEqualTo(VENDOR);

    policy(ALLOW);
    assertThat(outcome()).isEqualTo(NOT_OPTED_IN);
  }

  @Test
  void an_operators_yes_to_the_fields_counts_once_the_policy_asks_for_it() throws Exception {
    jvm.variable("KAFKA_TELEMETRY_OPTIN", new ProductFields(jvm.agent(), "kafka").name());
    start(NONE);
    policy("mode=opt-in");

    assertThat(outcome()).isEqualTo(VENDOR);
  }

  @ParameterizedTest
  @CsvSource({
    LABELING + "," + LABELING + " headers=A=new,true",
    LABELING + "," + REDIRECT + ",false",
    LABELING + "," + REDIRECT + " service-from=OTHER,false",
    REDIRECT + "," + LABELING + ",false"
  })
  void a_label_leaves_only_if_both_policies_ask_for_it(String before, String after, boolean leaves)
      throws Exception {
    jvm.variable("APP", "checkout");
    jvm.variable("OTHER", "checkout-too");
    start(before);
    policy(after);

    var granted = (Consent.Granted) consent();
    var payload =
        Payload.of(agent.settings(), granted, "kafka", Instant.EPOCH, "{}")
            .labeled(agent.settings(), granted);
    assertThat(new String(payload.request(granted.endpoint()), UTF_8).contains("checkout"))
        .isEqualTo(leaves);
  }

  @Test
  void a_process_that_reports_only_because_of_its_label_stops_without_it() throws Exception {
    jvm.variable("APP", "checkout");
    start(LABELING);
    var worker = new Server("jvm");
    worker.startedAsWorker(0);
    agent.servers().put("jvm", worker);
    var header = agent.profiles().header("jvm");
    assertThat(agent.consentFor(header)).isInstanceOf(Consent.Granted.class);

    policy(REDIRECT);
    assertThat(agent.consentFor(header).describe()).isEqualTo(NEEDS_RESTART);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "mode=of", "mode=allow", "deleted"})
  void an_unusable_file_holds_messages_back_until_it_is_mended(String text) throws Exception {
    start(ALLOW);
    policy(text);
    if (text.equals("deleted")) {
      Files.delete(file());
    }
    assertThat(outcome())
        .contains("the agent cannot read the policy (setting ")
        .doesNotContain(folder.toString());

    policy(ALLOW);
    assertThat(outcome()).isEqualTo(VENDOR);
  }

  @Test
  void only_mode_off_outlasts_its_file() throws Exception {
    start(ALLOW);
    policy("mode=log-only");
    assertThat(outcome()).isEqualTo(FORBIDDEN);
    policy(ALLOW);
    assertThat(outcome()).isEqualTo(VENDOR);
    assertThat(agent.consent().isSwitchedOff()).isFalse();

    policy("mode=off");
    assertThat(outcome()).isEqualTo(FORBIDDEN);
    policy(ALLOW);
    assertThat(outcome()).isEqualTo(FORBIDDEN);
    assertThat(agent.consent().isSwitchedOff()).isTrue();
  }

  /** The command {@code ledger send} would send a message that only lacked an endpoint. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mode=log-only|" + FORBIDDEN,
        REDIRECT + "|" + NEEDS_RESTART,
        ALLOW + "|no endpoint is set"
      })
  void a_change_counts_without_an_endpoint_too(String after, String then) throws Exception {
    agent = jvm.agent();
    policy(after);

    assertThat(outcome()).isEqualTo(then);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Unix permissions")
  void a_policy_that_anybody_can_write_now_no_longer_redirects() throws Exception {
    start(REDIRECT);
    Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString("rw-rw-rw-"));

    assertThat(outcome()).isEqualTo(FORBIDDEN);
  }

  @Test
  void the_disclosure_never_promises_what_a_later_change_can_undo() throws Exception {
    start(ALLOW);
    policy("mode=log-only");

    assertThat(agent.lastingConsentFor(agent.profiles().header("kafka")))
        .isInstanceOf(Consent.Granted.class);
  }

  private void start(String policy) throws Exception {
    jvm.brand.put("endpoint", VENDOR);
    policy(policy);
    agent = jvm.agent();
    consent();
  }

  /** The variable stands in for the standard place, where a test cannot create or delete a file. */
  private void policy(String text) throws IOException {
    Files.writeString(file(), text.replace(' ', '\n'));
    jvm.variable("USAGE_TELEMETRY_POLICY", text.equals(NONE) ? "" : file().toString());
  }

  private Path file() {
    return folder.resolve("policy.properties");
  }

  private Consent consent() throws IOException {
    return agent.consentFor(agent.profiles().header("kafka"));
  }

  /** Returns where a message goes, or why it does not leave. */
  private String outcome() throws IOException {
    var consent = consent();
    return consent instanceof Consent.Granted granted
        ? granted.endpoint().toString()
        : consent.describe();
  }
}
