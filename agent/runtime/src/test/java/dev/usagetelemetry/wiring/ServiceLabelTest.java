package dev.usagetelemetry.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.LogLine;
import dev.usagetelemetry.transmit.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A label goes to the endpoint of the policy that asks for it, and nowhere else. */
class ServiceLabelTest {
  private static final String LABEL = "planted-checkout";
  private static final String REDIRECT = "mode=redirect\nendpoint=https://own.example/\n";
  private static final String LABELING = REDIRECT + "service-from=OTEL_SERVICE_NAME\n";

  @TempDir Path folder;
  private final Jvm jvm = new Jvm();

  @BeforeEach
  void runAVendorsProductAsAService() {
    jvm.brand.put("endpoint", "https://vendor.example/");
    jvm.brand.put("headers", "X-Key=of-the-vendor");
    jvm.variable("OTEL_SERVICE_NAME", LABEL);
  }

  @ParameterizedTest
  @ValueSource(strings = {"json", "otlp", "cloudevents"})
  void it_travels_beside_the_message_with_the_header_fields_of_the_policy(String format)
      throws Exception {
    policy(LABELING + "headers=Authorization=Bearer%20secret\nformat=" + format);

    var request = request().split("\r\n\r\n", 2);

    assertThat(request[0].lines())
        .contains(
            "Host: own.example",
            "Authorization: Bearer secret",
            "Usage-Telemetry-Service: " + LABEL)
        .noneMatch(line -> line.contains("of-the-vendor"));
    assertThat(request[1]).contains("4.4.0").doesNotContain(LABEL);
    assertThat(Telemetry.notes(jvm.agent())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ids=none", "ids=process", "privacy=strict"})
  void the_disclosure_shows_it_and_does_not_deny_names(String arguments) throws Exception {
    policy(LABELING);
    jvm.arguments = arguments;

    assertThat(jvm.disclosure("kafka"))
        .contains(
            "The data is labeled with the service name \""
                + LABEL
                + "\". The data holds no other names")
        .doesNotContain("no names", "anonymous");
  }

  @ParameterizedTest
  @ValueSource(strings = {REDIRECT, "mode=allow\nproducts=kafka"})
  void a_policy_that_does_not_ask_for_it_sends_none(String policy) throws Exception {
    policy(policy);

    assertThat(request() + jvm.disclosure("kafka")).doesNotContain(LABEL).contains("no names");
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(
      strings = {
        "",
        "a b",
        "a\r\nX-More: 1",
        "=cmd",
        "-1",
        "<b>",
        "a\"b",
        "gr\u00fcn",
        "${jndi:x}",
        "a1234567890123456789012345678901234567890123456789012345678901234"
      })
  void any_other_text_is_left_out_with_a_line_that_does_not_repeat_it(String value)
      throws Exception {
    policy(REDIRECT + "service-from=APP");
    jvm.variable("APP", value);

    assertThat(request()).doesNotContain(HeaderField.SERVICE);
    assertThat(Telemetry.notes(jvm.agent()))
        .singleElement()
        .hasToString(LogLine.NO_SERVICE_LABEL.with("APP").toString());
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Unix permissions")
  void a_policy_that_anybody_could_have_written_gets_none() throws Exception {
    Files.setPosixFilePermissions(policy(LABELING), PosixFilePermissions.fromString("rw-rw-rw-"));

    assertThat(jvm.agent().settings().service()).isEmpty();
    assertThat(jvm.disclosure("kafka")).doesNotContain(LABEL).contains("Nothing is sent");
  }

  private Path policy(String text) throws IOException {
    var file = Files.writeString(folder.resolve("policy.properties"), text);
    jvm.variable("USAGE_TELEMETRY_POLICY", file.toString());
    return file;
  }

  private String request() throws Exception {
    var agent = jvm.agent();
    var consent = (Consent.Granted) agent.consentFor(agent.profiles().header("kafka"));
    var payload =
        Payload.of(agent.settings(), consent, "kafka", Instant.EPOCH, "{\"version\":\"4.4.0\"}")
            .labeled(agent.settings(), consent)
            .askingForNotices();
    return new String(payload.request(consent.endpoint()), UTF_8);
  }
}
