package dev.usagetelemetry.transmit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.model.HeaderField;
import java.util.List;

/**
 * A request for a product's notices (advisories, releases, end of support), which sends no message
 * and no version.
 *
 * @param product the id of the profile
 */
public record NoticeRequest(String product, List<HeaderField> headers) implements Request {

  /** Validates the product id, so that it cannot inject an HTTP header field. */
  public NoticeRequest {
    if (!product.matches("[a-z][a-z0-9-]*")) {
      throw new IllegalArgumentException("not the id of a profile");
    }
    headers = List.copyOf(headers);
  }

  @Override
  public byte[] request(Endpoint endpoint) {
    var head = Payload.begin("GET", endpoint, product);
    head.append(FOR_NOTICES).append("Connection: close\r\nAccept-Encoding: identity\r\n");
    for (var field : headers) {
      head.append(field.name()).append(": ").append(field.value()).append("\r\n");
    }
    return (head + "\r\n").getBytes(UTF_8);
  }

  @Override
  public Format format() {
    return Format.JSON;
  }

  @Override
  public boolean asksForNotices() {
    return true;
  }
}
