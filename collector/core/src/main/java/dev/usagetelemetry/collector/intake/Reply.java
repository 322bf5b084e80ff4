package dev.usagetelemetry.collector.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** An HTTP response. It never echoes anything from the request. */
public record Reply(int status, Map<String, String> headers, Buffer body) {

  static final Reply ACCEPTED = new Reply(204, Map.of(), Buffer.buffer());

  private static final String TYPE = "Content-Type";
  private static final String REFUSAL = "Usage-Telemetry-Refusal";
  private static final String TEXT = "text/plain; charset=utf-8";

  private static final Set<Integer> RETRYABLE_STATUSES = Set.of(408, 429, 503);

  public static Reply text(int status, String line) {
    return new Reply(status, Map.of(TYPE, TEXT), Buffer.buffer(line + "\n"))
        .withAdvice(RetryDelay.AGENT);
  }

  private Reply withAdvice(RetryDelay delay) {
    if (status == 415) {
      return with("Accept-Encoding", Compression.SUPPORTED);
    }
    return RETRYABLE_STATUSES.contains(status) ? with("Retry-After", delay.seconds()) : this;
  }

  public static Reply notAllowed(String methods) {
    return new Reply(
        405, Map.of(TYPE, TEXT, "Allow", methods), Buffer.buffer("use " + methods + "\n"));
  }

  /** Returns a reply with a document of the given content type, which clients must revalidate. */
  public static Reply document(int status, String type, String text) {
    return document(status, type, text.getBytes(UTF_8));
  }

  static Reply document(int status, String type, byte[] body) {
    return new Reply(
        status,
        Map.of(TYPE, type, "X-Content-Type-Options", "nosniff", "Cache-Control", "no-cache"),
        Buffer.buffer(body));
  }

  /**
   * Returns the error reply for a failure. Any failure other than a {@link RefusedRequest} may be
   * temporary, and gets 503.
   */
  public static Reply failed(Throwable failure) {
    var refused = refusal(failure);
    return text(refused.status(), refused.reason()).withCodeOf(refused);
  }

  static Reply failed(Throwable failure, OtlpEncoding encoding) {
    var refused = refusal(failure);
    return encoding
        .failure(refused.status(), refused.reason())
        .withAdvice(RetryDelay.RELAY)
        .withCodeOf(refused);
  }

  static RefusedRequest refusal(Throwable failure) {
    return failure instanceof RefusedRequest refused
        ? refused
        : new RefusedRequest(503, "not possible now, try again later");
  }

  private Reply withCodeOf(RefusedRequest refused) {
    return refused.code().map(code -> with(REFUSAL, code.token())).orElse(this);
  }

  public Reply with(String header, String value) {
    var all = new HashMap<>(headers);
    all.put(header, value);
    return new Reply(status, Map.copyOf(all), body);
  }

  public void to(HttpServerRequest request) {
    var response = request.response();
    if (response.ended() || response.closed()) {
      return;
    }
    response.setStatusCode(status);
    headers.forEach(response::putHeader);
    if (request.method().equals(HttpMethod.HEAD)) {
      response.putHeader(HttpHeaders.CONTENT_LENGTH, String.valueOf(body.length()));
      response.end();
    } else {
      response.end(body);
    }
  }
}
