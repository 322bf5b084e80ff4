package dev.usagetelemetry.collector.server;

import dev.usagetelemetry.collector.intake.Networks;
import dev.usagetelemetry.collector.intake.Reply;
import dev.usagetelemetry.collector.intake.SenderAddresses;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes a request on to its route only if it has the credentials that the route's {@link Audience}
 * needs.
 */
final class Guard implements Handler<HttpServerRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(Guard.class);

  /**
   * Headers that reveal a proxy. Through a proxy, other machines can reach even a collector that
   * listens on loopback.
   */
  private static final List<String> PROXY_HEADERS =
      List.of("X-Forwarded-For", "Forwarded", "X-Real-IP", "X-Forwarded-Host", "Via");

  private static final Networks LOOPBACK = Networks.of(List.of("127.0.0.0/8", "::1"));

  private final Access access;
  private final Routes routes;
  private final Map<Audience, Login> logins = new EnumMap<>(Audience.class);
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  Guard(Vertx vertx, Listening listening, Routes routes) {
    this.access = listening.access();
    this.routes = routes;
    var senders = new SenderAddresses(listening.proxies());
    if (access.password() != null) {
      logins.put(Audience.READERS, Login.withPassword(access.password(), vertx, senders, routes));
    }
    if (access.token() != null) {
      logins.put(
          Audience.SENDERS,
          Login.withToken(access.token(), access.oldToken(), vertx, senders, routes));
    }
  }

  @Override
  public void handle(HttpServerRequest request) {
    var audience = routes.audience(request);
    var login = logins.get(audience);
    var isForwarded = PROXY_HEADERS.stream().anyMatch(request.headers()::contains);
    if (isForwarded) {
      warnIfPublic();
    }
    if (login != null) {
      login.admit(request);
    } else if (audience == Audience.READERS && isForwarded && access.isOwnFleet()) {
      Reply.text(403, "behind a proxy, --own-fleet needs " + Access.PASSWORD).to(request);
    } else if (audience == Audience.READERS
        && access.isOwnFleet()
        && routes.hasFigures(request)
        && !isDirect(request)) {
      Reply.text(
              403,
              "without "
                  + Access.PASSWORD
                  + ", --own-fleet answers only at localhost or 127.0.0.1, and not in HTTP/1.0")
          .to(request);
    } else {
      routes.answer(request);
    }
  }

  /**
   * Returns whether a request seems to come directly from this machine: its Host is localhost or a
   * loopback address, and it is not HTTP/1.0. No name is resolved, because a web page can point its
   * own name at 127.0.0.1. A proxy usually forwards its own name; nginx by default sends the
   * loopback address, but uses HTTP/1.0.
   */
  private static boolean isDirect(HttpServerRequest request) {
    var authority = request.authority();
    if (authority == null || request.version() == HttpVersion.HTTP_1_0) {
      return false;
    }
    var host = authority.host().toLowerCase(Locale.ROOT);
    return host.matches("(.+\\.)?localhost\\.?") || LOOPBACK.contain(host);
  }

  /**
   * Warns, at most once, that anybody can read the page, unless it has a password or {@code
   * --own-fleet} is on. Call it on any sign that other machines can reach the collector.
   */
  void warnIfPublic() {
    if (access.password() == null && !access.isOwnFleet() && !hasWarned.getAndSet(true)) {
      LOG.warn(
          "{} public: whoever can reach this collector can read it. Set {} to close it",
          routes.hasPage() ? "The page is" : "/metrics is",
          Access.PASSWORD);
    }
  }
}
