package dev.usagetelemetry.collector.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The answer to a request. Repeats nothing of the request.
 *
 * @param status of HTTP
 */
record Reply(int status, Map<String, String> headers, Buffer body) {

  /** The message is stored. */
  static final Reply ACCEPTED = new Reply(204, Map.of(), Buffer.buffer());

  private static final String TYPE = "Content-Type";
  private static final String REFUSAL = "Usage-Telemetry-Refusal";
  private static final String TEXT = "text/plain; charset=utf-8";

  /** The sender may try again. */
  private static final Set<Integer> LATER = Set.of(408, 429, 503);

  /** A reason in one line. */
  static Reply text(int status, String line) {
    if (status == 415) {
      return new Reply(
          status,
          Map.of(TYPE, TEXT, "Accept-Encoding", Compression.KNOWN),
          Buffer.buffer(line + "\n"));
    }
    return new Reply(
        status,
        LATER.contains(status)
            ? Map.of(TYPE, TEXT, "Retry-After", RetryDelay.seconds())
            : Map.of(TYPE, TEXT),
        Buffer.buffer(line + "\n"));
  }

  static Reply notAllowed(String methods) {
    return new Reply(
        405, Map.of(TYPE, TEXT, "Allow", methods), Buffer.buffer("use " + methods + "\n"));
  }

  /** Something to read. */
  static Reply document(int status, String type, String text) {
    return new Reply(
        status,
        Map.of(TYPE, type, "X-Content-Type-Options", "nosniff", "Cache-Control", "no-cache"),
        Buffer.buffer(text.getBytes(UTF_8)));
  }

  /** Any failure but a refusal may pass. */
  static Reply failed(Throwable failure) {
    if (!(failure instanceof RefusedRequest refused)) {
      return text(503, "not possible now, try again later");
    }
    var reply = text(refused.status(), refused.reason());
    return refused.code().map(code -> reply.with(REFUSAL, code.token())).orElse(reply);
  }

  Reply with(String header, String value) {
    var all = new HashMap<>(headers);
    all.put(header, value);
    return new Reply(status, Map.copyOf(all), body);
  }

  /** Answers, unless the sender is gone. */
  void to(HttpServerRequest request) {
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
