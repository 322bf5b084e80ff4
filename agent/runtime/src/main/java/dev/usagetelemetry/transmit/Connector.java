package dev.usagetelemetry.transmit;

import dev.usagetelemetry.model.Endpoint;
import dev.usagetelemetry.transmit.Failure.Kind;
import dev.usagetelemetry.transmit.Failure.MissingFeature;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Connects to an endpoint, directly or through a proxy, with TLS if its URL is HTTPS. */
final class Connector {

  /**
   * The HTTP statuses with which proxies such as nginx refuse a missing client certificate after
   * they have completed the TLS handshake.
   */
  private static final List<Integer> WITHOUT_CERTIFICATE = List.of(400, 403, 496);

  private final Endpoint endpoint;
  private final ProxySettings proxies;
  private final Duration timeout;
  private final Tls tls;

  /**
   * The key manager of this connection. Null until TLS begins, so that plain HTTP loads no TLS
   * classes.
   */
  private @Nullable NoClientCertificate certificate;

  Connector(Endpoint endpoint, ProxySettings proxies, Duration timeout, Tls tls) {
    this.endpoint = endpoint;
    this.proxies = proxies;
    this.timeout = timeout;
    this.tls = tls;
  }

  Endpoint endpoint() {
    return endpoint;
  }

  /** Receives each socket before it connects, so that another thread can close it on a timeout. */
  interface SocketOwner {
    /**
     * Registers the socket to be closed on a timeout, or throws if the attempt to send is already
     * over.
     */
    void keep(Socket socket) throws IOException;
  }

  Socket connect(SocketOwner owner) throws IOException {
    if (!endpoint.isEncrypted()) {
      return reach(owner);
    }
    var keys = new NoClientCertificate();
    certificate = keys;
    try {
      return tls.wrap(reach(owner), endpoint.host(), endpoint.port(), true, keys);
    } catch (SSLException refused) {
      if (!Tls.isUnderscored(endpoint.host())) {
        throw refused;
      }
      return tls.wrap(reach(owner), endpoint.host(), endpoint.port(), false, keys);
    }
  }

  /**
   * Adds the likely cause to a failure on this connection, if a missing client certificate or
   * missing elliptic curves can explain it.
   */
  Failure explained(Failure failure) {
    if (certificate == null) {
      return failure;
    } else if (certificate.wasAskedFor()) {
      var isRefused =
          failure.isRefusedConnection() || WITHOUT_CERTIFICATE.contains(failure.status());
      return isRefused ? failure.lacking(MissingFeature.CLIENT_CERTIFICATE) : failure;
    }
    // A JVM without elliptic curves can also report an untrusted certificate, since it cannot
    // verify an authority's signature that uses them.
    var isOfTheHandshake =
        failure.isRefusedConnection() || failure.kind() == Kind.CERTIFICATE_NOT_TRUSTED;
    return isOfTheHandshake && !Tls.hasEllipticCurves()
        ? failure.lacking(MissingFeature.ELLIPTIC_CURVES)
        : failure;
  }

  private Socket reach(SocketOwner owner) throws IOException {
    Route route = proxies.routeTo(endpoint);
    if (route instanceof Route.Unusable) {
      throw new SendingException(Kind.PROXY_UNUSABLE);
    }
    return route instanceof Route.Tunnel tunnel
        ? throughProxy(tunnel, owner)
        : open(endpoint.host(), endpoint.port(), owner);
  }

  private Socket open(String host, int port, SocketOwner owner) throws IOException {
    return open(InetAddress.getAllByName(host), port, owner);
  }

  /**
   * Connects to the first address that accepts. Each address but the last gets half of the
   * remaining time, so that one that hangs leaves time for the others.
   */
  Socket open(InetAddress[] addresses, int port, SocketOwner owner) throws IOException {
    IOException failure = new SocketTimeoutException();
    long end = System.nanoTime() + timeout.toNanos();
    for (int i = 0; i < addresses.length; i++) {
      InetAddress address = addresses[i];
      // Refuse plain HTTP to another machine, since the hosts file can point localhost anywhere.
      if (!endpoint.isEncrypted() && !address.isLoopbackAddress()) {
        throw new SendingException(Kind.LOCALHOST_ELSEWHERE);
      }
      long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      long millis = i == addresses.length - 1 ? left : left / 2;
      if (millis <= 0) {
        break;
      }
      // Without NO_PROXY, the socket would ask the host application's ProxySelector for a SOCKS
      // proxy.
      Socket socket = new Socket(Proxy.NO_PROXY);
      owner.keep(socket);
      try {
        socket.connect(new InetSocketAddress(address, port), Math.toIntExact(millis));
        return socket;
      } catch (IOException e) {
        socket.close();
        failure = e;
      }
    }
    throw failure;
  }

  private Socket throughProxy(Route.Tunnel tunnel, SocketOwner owner) throws IOException {
    Socket socket = open(tunnel.host(), tunnel.port(), owner);
    String target = endpoint.hostInUrl().replaceFirst("%.*]", "]") + ":" + endpoint.port();
    String request =
        "CONNECT "
            + target
            + " HTTP/1.1\r\nHost: "
            + target
            + "\r\n"
            + authorization(tunnel.credentials())
            + "\r\n";
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    ResponseHead response = ResponseHead.read(socket.getInputStream());
    if (!response.isComplete()) {
      // The proxy's response head is too long, and its unread rest would be taken for the start of
      // the TLS handshake.
      throw new SendingException(Kind.PROXY_RESPONSE_TOO_LONG);
    }
    if (!response.isSuccess()) {
      throw new SendingException(Kind.PROXY_STATUS, response.status());
    }
    return socket;
  }

  private static String authorization(@Nullable String credentials) {
    if (credentials == null) {
      return "";
    }
    byte[] bytes = credentials.getBytes(StandardCharsets.UTF_8);
    return "Proxy-Authorization: Basic " + Base64.getEncoder().encodeToString(bytes) + "\r\n";
  }
}
