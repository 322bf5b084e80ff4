package dev.usagetelemetry.collector.intake;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown to refuse a request with an HTTP status and a one-line reason. The reason never quotes a
 * value from the request.
 */
public final class RefusedRequest extends Exception {

  /**
   * A machine-readable reason for a response header. The agent logs its own text for each code,
   * because it never logs text from the network.
   */
  enum Code {
    UNKNOWN_PRODUCT("unknown-product"),
    OTHER_PRODUCT("other-product");

    private final String token;

    Code(String token) {
      this.token = token;
    }

    String token() {
      return token;
    }
  }

  private final int status;
  private final String reason;
  private final @Nullable Code code;
  private final @Nullable String product;

  public RefusedRequest(int status, String reason) {
    this(status, reason, null, null);
  }

  private RefusedRequest(int status, String reason, @Nullable Code code, @Nullable String product) {
    super(reason, null, false, false);
    this.status = status;
    this.reason = reason;
    this.code = code;
    this.product = product;
  }

  /** Returns a copy that names the message's product, which the collector may not know. */
  RefusedRequest of(String id) {
    return new RefusedRequest(status, reason, code, id);
  }

  Optional<String> product() {
    return Optional.ofNullable(product);
  }

  static RefusedRequest unknownProduct() {
    return new RefusedRequest(404, "unknown product", Code.UNKNOWN_PRODUCT, null);
  }

  static RefusedRequest otherProduct() {
    return new RefusedRequest(
        422,
        "this URL is for another product; the root URL takes all products",
        Code.OTHER_PRODUCT,
        null);
  }

  static RefusedRequest tooLong(int maxBytes) {
    return new RefusedRequest(413, "longer than %,d bytes".formatted(maxBytes));
  }

  static RefusedRequest tooBusy() {
    return new RefusedRequest(503, "too busy, try again later");
  }

  public int status() {
    return status;
  }

  Optional<Code> code() {
    return Optional.ofNullable(code);
  }

  public String reason() {
    return reason;
  }
}
