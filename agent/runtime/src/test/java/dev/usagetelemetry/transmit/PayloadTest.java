package dev.usagetelemetry.transmit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.consent.Decisions;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.settings.FakeProcess;
import dev.usagetelemetry.settings.Settings;
import io.cloudevents.CloudEvent;
import io.cloudevents.http.HttpMessageFactory;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads each format with the library of its specification. */
class PayloadTest {

  private static final Instant TIME = Instant.parse("2026-11-27T18:00:00.987654321Z");
  private static final String MESSAGE =
      "{\"version\":\"4.4.0\",\"uptime\":\"01:00:00.0330384\",\"configuration\":{\"insecure\":true},"
          + "\"environment\":{\"coreCount\":2,\"totalMemory\":68631052288},"
          + "\"gossip\":{\"81e9ca2a-8acc-41ed-b9d0-65a652b36801\":\"Leader\"}}";
  private static final Consent.Granted CONSENT = Decisions.grantedTo("https://example.com/");

  @Test
  void an_opentelemetry_log_record_contains_every_value() throws Exception {
    var payload = wrap(Format.OTLP);

    var request = ExportLogsServiceRequest.newBuilder();
    JsonFormat.parser().merge(payload.json(), request);
    var resource = request.getResourceLogs(0);
    assertThat(resource.getResource().getAttributesList())
        .singleElement()
        .satisfies(name -> {
          assertThat(name.getKey()).isEqualTo("service.name");
          assertThat(name.getValue().getStringValue()).isEqualTo("kafka");
        });
    var record = resource.getScopeLogs(0).getLogRecords(0);
    assertThat(record.getEventName()).isEqualTo("dev.usagetelemetry.message");
    assertThat(record.getTimeUnixNano()).isEqualTo(TIME.getEpochSecond() * 1_000_000_000L);
    assertThat(record.getAttributesList())
        .singleElement()
        .satisfies(uid -> {
          assertThat(uid.getKey()).isEqualTo("log.record.uid");
          assertThat(uid.getValue().getStringValue()).isEqualTo(payload.key().toString());
        });
    var json = JsonMapper.builder().enable(DeserializationFeature.USE_LONG_FOR_INTS).build();
    assertThat(value(record.getBody())).isEqualTo(json.readValue(MESSAGE, Object.class));
  }

  /**
   * The library is more lenient than the specification, which requires keys in lower camel case,
   * 64-bit integers as text, and enumerations as numbers.
   */
  @Test
  void log_records_follow_the_rules_that_the_library_does_not_check() throws Exception {
    var json = wrap(Format.OTLP).json();

    var keys = Pattern.compile("\"([^\"]+)\":").matcher(json).results().map(m -> m.group(1));
    assertThat(keys.collect(Collectors.toSet()))
        .containsExactlyInAnyOrder(
            "resourceLogs",
            "resource",
            "attributes",
            "key",
            "value",
            "stringValue",
            "scopeLogs",
            "scope",
            "name",
            "logRecords",
            "timeUnixNano",
            "observedTimeUnixNano",
            "severityNumber",
            "severityText",
            "eventName",
            "body",
            "kvlistValue",
            "values",
            "intValue",
            "boolValue");
    assertThat(json)
        .contains("\"severityNumber\":9", "\"timeUnixNano\":\"1795802400000000000\"")
        .doesNotContainPattern("\"intValue\":[^\"]")
        .doesNotContainPattern("\"boolValue\":\"");
  }

  @Test
  void a_cloudevent_contains_the_unchanged_message() throws Exception {
    var first = event(wrap(Format.CLOUDEVENTS));
    var second = event(wrap(Format.CLOUDEVENTS));

    assertThat(first.getSource()).hasToString("/usage-telemetry/kafka");
    assertThat(first.getType()).isEqualTo("dev.usagetelemetry.message");
    assertThat(first.getId()).isNotEqualTo(second.getId());
    assertThat(first.getAttributeNames())
        .containsExactlyInAnyOrder("specversion", "id", "source", "type", "datacontenttype");
    assertThat(JsonMapper.shared().readTree(first.getData().toBytes()))
        .isEqualTo(JsonMapper.shared().readTree(MESSAGE));
  }

  @Test
  void leaves_a_message_as_it_is_by_default() throws Exception {
    assertThat(wrap(Format.JSON).json()).isEqualTo(MESSAGE);
  }

  @Test
  void a_request_has_only_the_expected_headers() throws Exception {
    var settings = Settings.read(null, new FakeProcess(), Map.of());
    var payload = Payload.of(settings, CONSENT, "kafka", TIME, "{\"a\":1}");
    assertThat(payload.key()).isNotEqualTo(wrap(Format.JSON).key());
    var request = request(payload, "https://telemetry.example.org:8443/v1/zażółć?a=b");

    assertThat(request.lines())
        .containsExactly(
            "POST /v1/za%C5%BC%C3%B3%C5%82%C4%87?a=b HTTP/1.1",
            "Host: telemetry.example.org:8443",
            "User-Agent: usage-telemetry-agent",
            "Usage-Telemetry-Product: kafka",
            "Content-Type: application/json; charset=utf-8",
            "Content-Length: 7",
            "Idempotency-Key: \"" + payload.key() + "\"",
            "Connection: close",
            "",
            "{\"a\":1}");
    assertThat(request.replace("\r\n", "")).doesNotContain("\n");
  }

  @Test
  void the_host_has_no_zone_and_the_address_keeps_it() {
    var url = "https://[fe80::1%25eth0]:8443/t";
    assertThat(request(new Payload("{}"), url)).contains("\r\nHost: [fe80::1]:8443\r\n");
    assertThat(Endpoint.of(url).host()).isEqualTo("fe80::1%eth0");
  }

  @Test
  void sends_but_does_not_log_header_fields() throws Exception {
    var payload = wrap(Format.CLOUDEVENTS, CONSENT);

    assertThat(request(payload, "https://example.com/"))
        .contains(
            "\r\nContent-Type: application/cloudevents+json; charset=utf-8\r\n",
            "\r\nConnection: close\r\nX-Key: s3cret\r\n\r\n{\"specversion\"");
    assertThat(payload.toString()).doesNotContain("s3cret");
  }

  @Test
  void sends_plain_json_without_the_vendors_key_to_a_policys_collector() throws Exception {
    var redirected = Decisions.under("mode=redirect\nendpoint=https://own.example/", Map.of());

    assertThat(wrap(Format.OTLP, (Consent.Granted) redirected))
        .usingRecursiveComparison()
        .ignoringFields("key")
        .isEqualTo(
            new Payload(Format.JSON, "kafka", MESSAGE, List.of(), UUID.randomUUID(), false, null));
  }

  @ParameterizedTest
  @EnumSource(Format.class)
  void every_request_names_its_product_also_in_the_format_that_a_policy_chooses(Format format)
      throws Exception {
    var policy = "mode=redirect\nendpoint=https://own.example/\nformat=" + format;
    var redirected = wrap(Format.OTLP, (Consent.Granted) Decisions.under(policy, Map.of()));

    assertThat(redirected.format()).isEqualTo(format);
    assertThat(redirected.headers()).isEmpty();
    assertThat(List.of(wrap(format), redirected))
        .map(payload -> request(payload, "https://example.com/"))
        .allMatch(request -> request.contains("\r\nUsage-Telemetry-Product: kafka\r\n"));
  }

  private static Payload wrap(Format format) throws Exception {
    return wrap(format, CONSENT);
  }

  private static Payload wrap(Format format, Consent.Granted consent) throws Exception {
    var process = new FakeProcess();
    process.variables.put("USAGE_TELEMETRY_ENDPOINT", "https://example.com/");
    process.variables.put("USAGE_TELEMETRY_FORMAT", format.name().toLowerCase(Locale.ROOT));
    process.variables.put("USAGE_TELEMETRY_HEADERS", "X-Key=s3cret");
    var settings = Settings.read(null, process, Map.of());
    return Payload.of(settings, consent, "kafka", TIME, MESSAGE);
  }

  private static String request(Payload payload, String url) {
    return new String(payload.request(Endpoint.of(url)), UTF_8);
  }

  private static CloudEvent event(Payload payload) {
    var head = Map.of("Content-Type", List.of(payload.format().contentType()));
    return HttpMessageFactory.createReaderFromMultimap(head, payload.json().getBytes(UTF_8))
        .toEvent();
  }

  private static Object value(AnyValue any) {
    return switch (any.getValueCase()) {
      case KVLIST_VALUE ->
          any.getKvlistValue().getValuesList().stream()
              .collect(Collectors.toMap(pair -> pair.getKey(), pair -> value(pair.getValue())));
      case STRING_VALUE -> any.getStringValue();
      case BOOL_VALUE -> any.getBoolValue();
      case INT_VALUE -> any.getIntValue();
      default -> throw new AssertionError(any.getValueCase());
    };
  }
}
