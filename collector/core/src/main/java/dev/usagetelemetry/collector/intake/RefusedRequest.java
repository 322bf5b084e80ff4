package dev.usagetelemetry.collector.intake;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request that is not served. Gives the sender one reason, but repeats no value. */
public final class RefusedRequest extends Exception {

  /** A reason that an agent puts into its own words: it logs no text from the network. */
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

  /** The same, once the message is known to be of a product that has a schema. */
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

  static RefusedRequest tooLong(int longest) {
    return new RefusedRequest(413, "longer than %,d bytes".formatted(longest));
  }

  static RefusedRequest tooBusy() {
    return new RefusedRequest(503, "too busy, try again later");
  }

  /** The answer's HTTP status. */
  public int status() {
    return status;
  }

  Optional<Code> code() {
    return Optional.ofNullable(code);
  }

  /** In one line. */
  public String reason() {
    return reason;
  }
}
