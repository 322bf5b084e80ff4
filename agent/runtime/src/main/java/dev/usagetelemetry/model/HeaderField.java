package dev.usagetelemetry.model;

import dev.usagetelemetry.entry.Typed;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * An HTTP header field that an endpoint requires, such as {@code Authorization}. Its value is a
 * secret: it goes to the endpoint and nowhere else.
 */
public record HeaderField(String name, String value) {

  /** The HTTP header in which each request names its product, by the id of its profile. */
  public static final String PRODUCT = "Usage-Telemetry-Product";

  /**
   * The header field with the service label that a policy asks for. The setting {@code headers}
   * cannot set it.
   */
  public static final String SERVICE = "Usage-Telemetry-Service";

  /** Fields that only the agent may set, since they control the request. */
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
   * Reads {@code NAME=VALUE,NAME=VALUE} with {@code %20} for a blank and {@code %2C} for a comma,
   * the format of {@code OTEL_EXPORTER_OTLP_HEADERS}, which log engines show in their guides.
   *
   * @throws IllegalArgumentException with words that follow the setting's name, and no value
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
}
