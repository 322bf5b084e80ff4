package dev.usagetelemetry.transmit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.model.HeaderField;
import dev.usagetelemetry.model.Policy;
import dev.usagetelemetry.model.ServiceLabel;
import dev.usagetelemetry.report.MessageJson;
import dev.usagetelemetry.settings.Settings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * The HTTP request for a message, in the endpoint's format. It names its product, so that one URL
 * can take all products. OpenTelemetry and CloudEvents add what they require: a random id, and for
 * OpenTelemetry a time to the second.
 *
 * @param product the id of the profile; empty in a message that is only logged
 * @param json the body, without white space
 * @param key the message's random idempotency key, so that a receiver counts a repeated attempt
 *     once
 * @param service the service's name for a header field, or null
 */
public record Payload(
    Format format,
    String product,
    String json,
    List<HeaderField> headers,
    UUID key,
    boolean asksForNotices,
    @Nullable ServiceLabel service)
    implements Request {

  private static final String EVENT = "dev.usagetelemetry.message";
  private static final String KEY = "Idempotency-Key";
  private static final String BACKLOG = "Usage-Telemetry-Backlog";

  public Payload {
    headers = List.copyOf(headers);
  }

  /** Creates a payload of plain JSON, for a message that is only logged. */
  public Payload(String message) {
    this(Format.JSON, "", message, List.of(), UUID.randomUUID(), false, null);
  }

  /**
   * Wraps a message for sending, with the format and header fields of the settings. If the
   * organization's policy has replaced the endpoint, the policy's are used, since the settings'
   * header fields may include a vendor's key.
   *
   * @param profile the id of the profile
   * @param time when the message was made
   * @param message compact JSON
   */
  public static Payload of(
      Settings settings, Consent.Granted consent, String profile, Instant time, String message) {
    return of(settings, consent, profile, time, message, UUID.randomUUID());
  }

  /** Wraps a message that already has an idempotency key, as one from a ledger has. */
  public static Payload of(
      Settings settings,
      Consent.Granted consent,
      String profile,
      Instant time,
      String message,
      UUID key) {
    if (!profile.matches("[a-z][a-z0-9-]*")) {
      throw new IllegalArgumentException("not the id of a profile");
    }
    var format = consent.policyFormat().orElse(settings.format());
    var json =
        switch (format) {
          case JSON -> MessageJson.compact(message);
          case OTLP ->
              MessageJson.written(out -> OtlpRecord.write(EVENT, profile, key, time, message, out));
          case CLOUDEVENTS ->
              MessageJson.written(out -> writeCloudEvent(profile, key, message, out));
        };
    return new Payload(format, profile, json, headersFor(settings, consent), key, false, null);
  }

  /** Returns the configured header fields that go to this consent's endpoint. */
  public static List<HeaderField> headersFor(Settings settings, Consent.Granted consent) {
    return consent.hasPolicyEndpoint()
        ? settings.policy().map(Policy::headers).orElse(List.of())
        : settings.headers();
  }

  /** Returns a copy that marks a ledger's message as one of the server with this random number. */
  public Payload inBacklogOf(UUID server) {
    var all = new ArrayList<>(headers);
    all.add(new HeaderField(BACKLOG, server.toString()));
    return new Payload(format, product, json, all, key, asksForNotices, service);
  }

  public Payload askingForNotices() {
    return new Payload(format, product, json, headers, key, true, service);
  }

  /**
   * Returns a copy with this process's service label if the organization's policy asks for it, and
   * otherwise without a label. Do not call it for another process's stored message.
   */
  public Payload labeled(Settings settings, Consent.Granted consent) {
    var label = consent.allowsLabel() ? settings.service().orElse(null) : null;
    return new Payload(format, product, json, headers, key, asksForNotices, label);
  }

  private static void writeCloudEvent(String profile, UUID key, String message, JsonGenerator out) {
    out.writeStartObject();
    out.writeStringProperty("specversion", "1.0");
    out.writeStringProperty("id", key.toString());
    out.writeStringProperty("source", "/usage-telemetry/" + profile);
    out.writeStringProperty("type", EVENT);
    out.writeStringProperty("datacontenttype", "application/json");
    out.writeName("data").writeRawValue(MessageJson.compact(message));
    out.writeEndObject();
  }

  /**
   * Returns the HTTP/1.1 request as one array, so that it travels in few packets. Unlike the JDK's
   * clients, it puts no Java version into the header fields.
   */
  @Override
  public byte[] request(Endpoint endpoint) {
    var body = json.getBytes(UTF_8);
    var head = begin("POST", endpoint, product);
    head.append("Content-Type: ").append(format.contentType()).append("\r\n");
    head.append("Content-Length: ").append(body.length).append("\r\n");
    if (headers.stream().noneMatch(field -> field.name().equalsIgnoreCase(KEY))) {
      head.append(KEY).append(": \"").append(key).append("\"\r\n");
    }
    head.append("Connection: close\r\n");
    if (asksForNotices) {
      head.append(FOR_NOTICES);
    }
    if (format == Format.OTLP || asksForNotices) {
      head.append("Accept-Encoding: identity\r\n");
    }
    for (var field : headers) {
      head.append(field.name()).append(": ").append(field.value()).append("\r\n");
    }
    if (service != null) {
      head.append(HeaderField.SERVICE).append(": ").append(service.text()).append("\r\n");
    }
    return (head + "\r\n" + json).getBytes(UTF_8);
  }

  static StringBuilder begin(String method, Endpoint endpoint, String product) {
    var head = new StringBuilder(method);
    head.append(' ').append(endpoint.pathAndQuery()).append(" HTTP/1.1\r\n");
    head.append("Host: ").append(endpoint.authority()).append("\r\n");
    head.append("User-Agent: usage-telemetry-agent\r\n");
    if (!product.isEmpty()) {
      head.append(HeaderField.PRODUCT).append(": ").append(product).append("\r\n");
    }
    return head;
  }
}
