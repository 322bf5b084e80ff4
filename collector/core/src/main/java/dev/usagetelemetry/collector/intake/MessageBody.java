package dev.usagetelemetry.collector.intake;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;

/**
 * Receives the body of a request, which has a limited size and time. The rest of a refused one is
 * read and dropped, since a sender that still writes would not see the answer.
 */
final class MessageBody {

  /** In bytes: a cluster of 10,000 nodes. An ordinary message has about one thousand. */
  static final int LONGEST = 512 * 1024;

  /** An agent gives up after ten seconds. */
  private static final long PATIENCE_MILLIS = 10_000;

  private final HttpServerRequest request;
  private final int longest;
  private final HeldBytes held;
  private final Promise<Buffer> whole = Promise.promise();
  private Buffer received = Buffer.buffer();

  private MessageBody(HttpServerRequest request, int longest, HeldBytes held) {
    this.request = request;
    this.longest = longest;
    this.held = held;
  }

  /**
   * The body, or a {@link RefusedRequest}.
   *
   * @param longest in bytes
   * @param held counts it; whoever gets the body releases that
   */
  static Future<Buffer> of(HttpServerRequest request, Vertx engine, int longest, HeldBytes held) {
    var body = new MessageBody(request, longest, held);
    var timer =
        engine.setTimer(
            PATIENCE_MILLIS,
            late -> {
              body.refuse(new RefusedRequest(408, "the message took too long to arrive"));
              // Once the answer is written.
              engine.setTimer(1_000, answered -> body.stop());
            });
    request.handler(body::add);
    request.exceptionHandler(
        gone -> {
          engine.cancelTimer(timer);
          body.refuse(gone);
        });
    request.endHandler(
        end -> {
          engine.cancelTimer(timer);
          body.whole.tryComplete(body.received);
        });
    if (length(request) > longest) {
      body.refuse(RefusedRequest.tooLong(longest));
    } else if (request.headers().contains(HttpHeaders.EXPECT, HttpHeaders.CONTINUE, true)) {
      request.response().writeContinue();
    }
    return body.whole.future();
  }

  private void add(Buffer part) {
    if (whole.future().isComplete()) {
      return;
    } else if (received.length() + part.length() > longest) {
      refuse(RefusedRequest.tooLong(longest));
      return;
    }
    try {
      held.add(part.length());
      received.appendBuffer(part);
    } catch (RefusedRequest tooBusy) {
      refuse(tooBusy);
    }
  }

  private void refuse(Throwable reason) {
    if (whole.tryFail(reason)) {
      held.release();
      received = Buffer.buffer();
    }
  }

  /** Ends a request that still arrives. Others may share its connection, or follow on it. */
  private void stop() {
    if (request.isEnded()) {
      return;
    } else if (request.version() == HttpVersion.HTTP_2) {
      request.response().reset();
    } else {
      request.connection().close();
    }
  }

  private static long length(HttpServerRequest request) {
    var length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    return length != null && length.matches("\\d{1,18}") ? Long.parseLong(length) : 0;
  }
}
