package dev.usagetelemetry.collector.intake;

/** A request that is not served. Gives the sender one reason, but repeats no value. */
public final class RefusedRequest extends Exception {

  private final int status;
  private final String reason;

  RefusedRequest(int status, String reason) {
    super(reason, null, false, false);
    this.status = status;
    this.reason = reason;
  }

  static RefusedRequest unknownProduct() {
    return new RefusedRequest(404, "unknown product");
  }

  static RefusedRequest tooBusy() {
    return new RefusedRequest(503, "too busy, try again later");
  }

  /** The answer's HTTP status. */
  public int status() {
    return status;
  }

  /** In one line. */
  public String reason() {
    return reason;
  }
}
