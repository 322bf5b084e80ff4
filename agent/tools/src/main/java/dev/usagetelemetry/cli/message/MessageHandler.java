package dev.usagetelemetry.cli.message;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NO_CONTENT;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import dev.usagetelemetry.model.Format;
import java.io.IOException;
import java.util.List;

/**
 * Handles the HTTP requests of the command {@code receive}. It stores nothing about the sender.
 *
 * <p>It answers 204 to a message (200 in OTLP, which demands that), 400 with the reason to any
 * other body, 403 to a browser that posts from another site's page, 405 to other methods than POST,
 * 413 to a body of more than 64 KiB, and 500 if the message could not be written.
 */
final class MessageHandler implements HttpHandler {

  /** The largest accepted body. A typical message has about 1,000 bytes. */
  static final int MAX_BODY_BYTES = 64 * 1024;

  private final MessageSink sink;

  MessageHandler(MessageSink sink) {
    this.sink = sink;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (!exchange.getRequestMethod().equals("POST")) {
        exchange.getResponseHeaders().set("Allow", "POST");
        answer(exchange, HTTP_BAD_METHOD, "");
      } else if (isFromAnotherSite(exchange)) {
        answer(exchange, HTTP_FORBIDDEN, "");
      } else {
        receive(exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1), exchange);
      }
    }
  }

  /**
   * Returns whether the header {@code Origin} names another site than this server. Browsers send
   * that header with a POST, and agents do not.
   */
  private static boolean isFromAnotherSite(HttpExchange exchange) {
    var port = exchange.getLocalAddress().getPort();
    var own = List.of("http://127.0.0.1:" + port, "http://localhost:" + port);
    return !own.containsAll(exchange.getRequestHeaders().getOrDefault("Origin", List.of()));
  }

  private void receive(byte[] body, HttpExchange exchange) throws IOException {
    if (body.length > MAX_BODY_BYTES) {
      answer(exchange, HTTP_ENTITY_TOO_LARGE, "");
      return;
    }
    try {
      var envelope = Envelope.of(MessageCheck.parse(body));
      sink.accept(MessageCheck.checked(envelope.content()));
      if (envelope.format() == Format.OTLP) {
        answer(exchange, HTTP_OK, "{}");
      } else {
        answer(exchange, HTTP_NO_CONTENT, "");
      }
    } catch (MessageCheck.NotAMessage refused) {
      answer(exchange, HTTP_BAD_REQUEST, refused.getMessage() + "\n");
    } catch (IOException unwritten) {
      answer(exchange, HTTP_INTERNAL_ERROR, "the message could not be written to the file\n");
    }
  }

  private static void answer(HttpExchange exchange, int status, String body) throws IOException {
    var bytes = body.getBytes(UTF_8);
    if (bytes.length > 0) {
      exchange
          .getResponseHeaders()
          .set(
              "Content-Type", status == HTTP_OK ? "application/json" : "text/plain; charset=utf-8");
    }
    // The JDK's HTTP server takes the length -1 to mean "no body".
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
  }
}
