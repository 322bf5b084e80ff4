package dev.usagetelemetry.transmit;

import dev.usagetelemetry.consent.Consent;
import dev.usagetelemetry.debug.SwallowedErrors;
import dev.usagetelemetry.instrument.AgentThread;
import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.transmit.Failure.Kind;
import java.time.Clock;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Posts messages to an endpoint. All connections and name lookups begin here, and sending a message
 * needs a {@link Consent.Granted}.
 *
 * <p>It speaks HTTP/1.1 itself, since the JDK's clients are shared with the host application.
 * {@code HttpURLConnection} uses the host's {@code URLStreamHandlerFactory} and {@code
 * CookieHandler}, whose cookies may name a user, can send a POST twice if a connection breaks, and
 * starts the JDK's logging. {@code java.net.http.HttpClient} leaves a thread that wakes every 3 s.
 *
 * <p>Each attempt has its own thread, because a name lookup cannot be interrupted. On a timeout,
 * the caller closes the socket and returns. A thread that is stuck in a lookup ends later without
 * connecting, and until then no other attempt starts.
 *
 * <p>Still shared with the host are the JVM's trust store ({@code javax.net.ssl.trustStore}),
 * security providers, {@code jdk.tls.*} properties, name resolver and {@code SocketImplFactory}.
 */
public final class Transmission {

  /**
   * The time limit for a whole attempt to send, including the DNS lookup. Opening the TCP
   * connection may take half of it.
   */
  static final Duration TIMEOUT = AgentThread.timeoutOfSeconds(10);

  /**
   * How long to wait for the sending thread to notice that its socket is closed. It needs well
   * under a millisecond.
   */
  private static final Duration THREAD_EXIT_TIMEOUT = Duration.ofMillis(500);

  private final Duration timeout;
  private final ProxySettings proxies;
  private final Clock clock;
  private final Tls tls;
  private final SwallowedErrors swallowed;
  private @Nullable Thread stuck;

  /**
   * Creates a transmission that uses the JVM's trust store and proxy settings. {@code variables}
   * looks up environment variables such as {@code https_proxy}, and gives null for an unset one.
   */
  public Transmission(UnaryOperator<@Nullable String> variables, SwallowedErrors swallowed) {
    this(
        TIMEOUT,
        new ProxySettings(new JvmProperties(), variables),
        Clock.systemUTC(),
        new Tls(),
        swallowed);
  }

  Transmission(
      Duration timeout, ProxySettings proxies, Clock clock, Tls tls, SwallowedErrors swallowed) {
    this.timeout = timeout;
    this.proxies = proxies;
    this.clock = clock;
    this.tls = tls;
    this.swallowed = swallowed;
  }

  /**
   * Posts once, and returns within the timeout plus half a second. Does not follow redirects, not
   * even on the same host: a message goes where the log says, or nowhere. An interrupt ends the
   * attempt and stays set.
   */
  public Outcome send(Consent.Granted consent, Payload payload) {
    return attempt(consent.endpoint(), payload);
  }

  /**
   * Makes one attempt to fetch notices, such as advisories, with the time limit of {@link #send}.
   * It sends nothing about a server and checks no consent, so only a command that a person runs may
   * call it ({@code HouseTest}).
   */
  public Outcome fetch(Endpoint endpoint, NoticeRequest request) {
    return attempt(endpoint, request);
  }

  private synchronized Outcome attempt(Endpoint endpoint, Request request) {
    if (stuck != null && stuck.isAlive()) {
      return new Outcome.Failed(Failure.of(Kind.LOOKUP_STILL_RUNNING), false);
    }
    Exchange exchange =
        new Exchange(
            new Connector(endpoint, proxies, timeout.dividedBy(2), tls), request, clock, swallowed);
    Thread worker = AgentThread.of("usage-telemetry-transmission", exchange);
    worker.start();
    boolean inTime = await(worker, timeout);
    Outcome outcome = exchange.end();
    boolean left = inTime || await(worker, THREAD_EXIT_TIMEOUT);
    stuck = left ? null : worker;
    return outcome;
  }

  private static boolean await(Thread thread, Duration timeout) {
    try {
      thread.join(Math.max(1, timeout.toMillis()));
      return !thread.isAlive();
    } catch (InterruptedException fromTheServer) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
