package dev.usagetelemetry.model;

public enum Format {
  /** The message as plain JSON, without an envelope. */
  JSON("application/json; charset=utf-8"),
  /** An OpenTelemetry log record, in the JSON of OTLP/HTTP. */
  OTLP("application/json"),
  /** A CloudEvents 1.0 event in structured mode. */
  CLOUDEVENTS("application/cloudevents+json; charset=utf-8");

  private final String contentType;

  Format(String contentType) {
    this.contentType = contentType;
  }

  public String contentType() {
    return contentType;
  }

  /**
   * Returns whether to retry after this HTTP status. OpenTelemetry allows only four statuses. A
   * backend that honors {@code Idempotency-Key} answers 409 while an earlier attempt, which may yet
   * fail, is in progress.
   */
  public boolean isRetryable(int status) {
    return this == OTLP
        ? status == 429 || status == 502 || status == 503 || status == 504
        : status >= 500 || status == 408 || status == 409 || status == 425 || status == 429;
  }
}
