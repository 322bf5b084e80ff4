package dev.usagetelemetry.transmit;

import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.model.Format;
import dev.usagetelemetry.notice.NoticeReader;
import dev.usagetelemetry.transmit.Failure.Kind;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Clock;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP request and its response. {@link #run} performs the exchange, and {@link #end} aborts it
 * from another thread.
 */
final class Exchange implements Runnable {

  private final Connector connector;
  private final Request request;
  private final Clock clock;
  private final SwallowedErrors swallowed;

  private @Nullable Socket socket;
  private @Nullable Outcome outcome;
  private boolean ended;

  /** Set before the first write. {@link #end} reads it after it has closed the socket. */
  private volatile boolean mayHaveLeft;

  Exchange(Connector connector, Request request, Clock clock, SwallowedErrors swallowed) {
    this.connector = connector;
    this.request = request;
    this.clock = clock;
    this.swallowed = swallowed;
  }

  @Override
  public void run() {
    try {
      conclude(post());
    } catch (Throwable failure) {
      swallowed.note("sending", failure);
      conclude(
          new Outcome.Failed(
              connector.explained(SendingException.failureOf(failure)), mayHaveLeft));
    } finally {
      close();
    }
  }

  /**
   * Aborts the HTTP exchange without waiting, and returns its outcome: a timeout if it has none
   * yet.
   */
  synchronized Outcome end() {
    ended = true;
    close();
    return outcome == null ? new Outcome.Failed(Failure.of(Kind.TIMED_OUT), mayHaveLeft) : outcome;
  }

  private Outcome post() throws IOException {
    Socket connected = connector.connect(this::keep);
    // Buffer the stream: the response head is read byte by byte, and each read of a socket is a
    // system call.
    InputStream in = new BufferedInputStream(connected.getInputStream());
    ResponseHead response = exchange(connected, in);
    Outcome result = outcomeOf(response);
    if (result instanceof Outcome.Delivered
        && (request.format() == Format.OTLP || request.asksForNotices())) {
      result = withBody(response, in);
    }
    if (connected instanceof SSLSocket tls) {
      closeGracefully(tls);
    }
    return result;
  }

  /**
   * Writes the request and reads the response head. Tries to read even if writing fails, since an
   * endpoint may answer and close before it has read everything, as with status 413.
   */
  private ResponseHead exchange(Socket connected, InputStream in) throws IOException {
    mayHaveLeft = true;
    try {
      connected.getOutputStream().write(request.request(connector.endpoint()));
    } catch (IOException notRead) {
      try {
        return ResponseHead.read(in);
      } catch (IOException noAnswer) {
        throw notRead;
      }
    }
    return ResponseHead.read(in);
  }

  /**
   * Reads the body of a 2xx response, which may hold notices (such as advisories) or an
   * OpenTelemetry rejection. If the body is missing or broken, the message counts as delivered.
   */
  private Outcome withBody(ResponseHead response, InputStream in) {
    boolean isFetch = request instanceof NoticeRequest;
    Outcome delivered = new Outcome.Delivered(Optional.empty(), isFetch);
    conclude(delivered);
    try {
      int maxBytes =
          request.asksForNotices() ? NoticeReader.MAX_BODY_BYTES + 1 : OtlpResponse.MAX_BODY_BYTES;
      byte[] body = ResponseBody.read(response, in, maxBytes);
      if (request.format() == Format.OTLP && OtlpResponse.isRejection(body)) {
        return replace(
            new Outcome.Failed(Failure.of(Kind.RECORD_REJECTED), OptionalLong.empty(), true));
      } else if (request.asksForNotices()) {
        boolean isUnread = isFetch && !response.saysNoBody() && !NoticeReader.isReadable(body);
        return replace(new Outcome.Delivered(NoticeReader.read(body, request.product()), isUnread));
      }
    } catch (IOException cutOff) {
      swallowed.note("reading the response", cutOff);
    }
    return delivered;
  }

  private Outcome outcomeOf(ResponseHead response) {
    if (response.isSuccess()) {
      return new Outcome.Delivered();
    }
    OptionalLong asked =
        response
            .field("retry-after")
            .map(value -> RetryAfter.seconds(value, clock))
            .orElseGet(OptionalLong::empty);
    OptionalLong wait =
        asked.isPresent()
            ? OptionalLong.of(RetryAfter.addJitter(asked.getAsLong(), new SplittableRandom()))
            : asked;
    boolean isFinal = !request.format().isRetryable(response.status());
    Kind kind = response.isRedirect() ? Kind.REDIRECT : isFinal ? refusal(response) : Kind.STATUS;
    return new Outcome.Failed(
        connector.explained(Failure.of(kind, response.status())), wait, isFinal);
  }

  /**
   * Returns why a collector has refused the message, from a code in a header field; {@code STATUS}
   * without a known code. It uses codes, since no text from the network may reach a log.
   */
  private static Kind refusal(ResponseHead response) {
    return switch (response.field("usage-telemetry-refusal").orElse("")) {
      case "unknown-product" -> Kind.UNKNOWN_PRODUCT;
      case "other-product" -> Kind.OTHER_PRODUCT;
      default -> Kind.STATUS;
    };
  }

  /** Sends TLS's close notification to the peer. Does not wait for its reply. */
  private static void closeGracefully(SSLSocket tls) {
    try {
      tls.shutdownOutput();
    } catch (IOException ignored) {
      // The outcome is already known, and does not depend on a clean shutdown.
    }
  }

  private synchronized void keep(Socket next) throws IOException {
    if (ended) {
      next.close();
      throw new SendingException(Kind.TIMED_OUT);
    }
    // Close the socket of an earlier connection attempt that has failed.
    close();
    socket = next;
  }

  private synchronized void conclude(Outcome result) {
    if (outcome == null) {
      outcome = result;
    }
  }

  private synchronized Outcome replace(Outcome result) {
    outcome = ended ? outcome : result;
    return result;
  }

  /** Closes the TCP socket and not the TLS socket above it, whose closing can block on the peer. */
  private synchronized void close() {
    if (socket == null) {
      return;
    }
    try {
      socket.close();
    } catch (IOException alreadyGone) {
      // Ignore the failure: the socket is unusable either way.
    }
  }
}
