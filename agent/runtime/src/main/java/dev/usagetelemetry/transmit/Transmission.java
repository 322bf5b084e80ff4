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
 * <p>It speaks HTTP/1.1 itself, over a socket, since the JDK's clients are shared with the server
 * in this JVM. {@code HttpURLConnection} passes our URI to the server's {@code CookieHandler} and
 * sends the cookies that it returns, such as a user's name. The server's {@code
 * URLStreamHandlerFactory} creates it, it can send a POST twice if a connection breaks, and it
 * starts the JDK's logging. {@code java.net.http.HttpClient} leaves a thread that wakes every 3 s.
 *
 * <p>Each attempt runs on its own thread, because a name lookup cannot be interrupted: the caller
 * returns when the time is up, whatever happens. It then closes the socket, which ends the thread.
 * Only a thread that is stuck in a lookup stays until the resolver returns, and then ends without
 * connecting. Until then, no other attempt starts.
 *
 * <p>The agent still shares with the server: the JVM's trust store ({@code
 * javax.net.ssl.trustStore}), its security providers and {@code jdk.tls.*} properties, its name
 * resolver, and a {@code SocketImplFactory}.
 */
public final class Transmission {

  /**
   * The time limit for a whole attempt, including the DNS lookup. Half of it is for the TCP
   * connection.
   */
  static final Duration TIMEOUT = Duration.ofSeconds(10);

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
   * Creates a transmission that trusts the certificates which the JVM trusts, and uses the JVM's
   * proxy.
   *
   * @param variables the environment variables, which may name a proxy too; null if one is not set
   * @param swallowed records why an attempt failed
   */
  public Transmission(UnaryOperator<@Nullable String> variables, SwallowedErrors swallowed) {
    this(
        TIMEOUT,
        new ProxySettings(new JvmProperties(), variables),
        Clock.systemUTC(),
        new Tls(),
        swallowed);
  }

  /**
   * Creates a transmission for tests. The clock turns a date in {@code Retry-After} into a delay.
   */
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
   * Makes one attempt to fetch notices, with the same time limit as {@link #send}. It sends nothing
   * about a server and needs no consent, so only a command that a person runs may call it ({@code
   * HouseTest} checks that).
   */
  public Outcome fetch(Endpoint endpoint, NoticeRequest request) {
    return attempt(endpoint, request);
  }

  private synchronized Outcome attempt(Endpoint endpoint, Request request) {
    if (stuck != null && stuck.isAlive()) {
      return new Outcome.Failed(Failure.of(Kind.LOOKUP_STILL_RUNNING));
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
