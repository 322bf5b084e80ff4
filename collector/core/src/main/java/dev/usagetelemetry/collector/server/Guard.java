package dev.usagetelemetry.collector.server;

import dev.usagetelemetry.collector.intake.SenderAddresses;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.EnumMap;
import java.util.List;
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
    if (PROXY_HEADERS.stream().anyMatch(request.headers()::contains)) {
      warnIfPublic();
    }
    var login = logins.get(routes.audience(request));
    if (login != null) {
      login.admit(request);
    } else {
      routes.answer(request);
    }
  }

  /**
   * Warns, at most once, that anybody can read the page, unless it has a password. Call it on any
   * sign that other machines can reach the collector.
   */
  void warnIfPublic() {
    if (access.password() == null && !hasWarned.getAndSet(true)) {
      LOG.warn(
          "{} public: whoever can reach this collector can read it. Set {} to close it",
          routes.hasPage() ? "The page is" : "/metrics is",
          Access.PASSWORD);
    }
  }
}
