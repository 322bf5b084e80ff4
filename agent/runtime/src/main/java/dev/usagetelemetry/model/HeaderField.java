package dev.usagetelemetry.model;

import dev.usagetelemetry.entry.Typed;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * An HTTP header that an endpoint requires, such as {@code Authorization}. Its value is a secret,
 * for the endpoint alone.
 */
public record HeaderField(String name, String value) {

  /** The HTTP header in which each request names its product, by the id of its profile. */
  public static final String PRODUCT = "Usage-Telemetry-Product";

  /**
   * The HTTP header that carries the name of the service, if an organization's policy asks for it.
   */
  public static final String SERVICE = "Usage-Telemetry-Service";

  /** The HTTP headers that an operator may not configure, since they control the request. */
  private static final List<String> RESERVED_NAMES =
      List.of(
          "host",
          "user-agent",
          "usage-telemetry-product",
          "usage-telemetry-service",
          "content-type",
          "content-length",
          "content-encoding",
          "transfer-encoding",
          "connection",
          "expect",
          "te",
          "trailer",
          "upgrade");

  /** Validates the name and the value, so that they cannot inject a second header field. */
  public HeaderField {
    if (!name.matches("[A-Za-z0-9!#$%&'*+.^_`|~-]+")) {
      throw new IllegalArgumentException("has a name that no header field can have");
    }
    if (RESERVED_NAMES.contains(name.toLowerCase(Locale.ROOT))) {
      throw new IllegalArgumentException("names a header field that the agent sets itself");
    }
    if (!value.matches("[ -~]+")) {
      throw new IllegalArgumentException("has a value that no header field can have");
    }
  }

  /**
   * Parses HTTP headers in the format of {@code OTEL_EXPORTER_OTLP_HEADERS}, which log services
   * show in their guides: {@code NAME=VALUE,NAME=VALUE} with percent-encoded values.
   *
   * @throws IllegalArgumentException if the text is invalid; the message quotes no value
   */
  public static List<HeaderField> parse(String text) {
    var fields = new ArrayList<HeaderField>();
    for (var piece : text.split(",", -1)) {
      var equals = piece.indexOf('=');
      if (equals < 0) {
        throw new IllegalArgumentException("is not NAME=VALUE,NAME=VALUE");
      }
      fields.add(
          new HeaderField(
              Typed.text(piece.substring(0, equals)),
              decoded(Typed.text(piece.substring(equals + 1)))));
    }
    return List.copyOf(fields);
  }

  private static String decoded(String value) {
    try {
      // URLDecoder reads a plus as a blank. Here it must stay a plus, as in Base64.
      return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException("has a % without two digits; write %25", malformed);
    }
  }

  /** Returns only the name, since the value is a secret. */
  @Override
  public String toString() {
    return name;
  }

  /** Names these fields for a sentence, without their values, which may be secrets. */
  public static String describe(List<HeaderField> fields) {
    var names = new ArrayList<String>();
    for (var field : fields) {
      names.add(field.name());
    }
    return (names.size() == 1 ? "the header field " : "the header fields ")
        + String.join(", ", names);
  }
}
