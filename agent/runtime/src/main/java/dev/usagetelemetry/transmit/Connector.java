package dev.usagetelemetry.transmit;

import dev.usagetelemetry.model.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Connects to an endpoint, directly or through a proxy, and encrypted if the endpoint is. */
record Connector(Endpoint endpoint, ProxySettings proxies, Duration atMost, Tls tls) {

  /** Gets each socket before it connects, so that another thread can close it. */
  interface Keeper {
    /**
     * Keeps the socket.
     *
     * @throws IOException if the exchange is over and nothing may connect any more
     */
    void keep(Socket socket) throws IOException;
  }

  /** Returns a socket that is ready for the request. */
  Socket connect(Keeper keeper) throws IOException {
    if (!endpoint.isEncrypted()) {
      return reach(keeper);
    }
    try {
      return tls.wrap(reach(keeper), endpoint.host(), endpoint.port(), true);
    } catch (SSLException refused) {
      if (!Tls.isUnderscored(endpoint.host())) {
        throw refused;
      }
      return tls.wrap(reach(keeper), endpoint.host(), endpoint.port(), false);
    }
  }

  private Socket reach(Keeper keeper) throws IOException {
    Route route = proxies.routeTo(endpoint);
    if (route instanceof Route.Unusable) {
      throw new Refusal("the proxy setting cannot be used");
    }
    return route instanceof Route.Tunnel tunnel
        ? throughProxy(tunnel, keeper)
        : open(endpoint.host(), endpoint.port(), keeper);
  }

  private Socket open(String host, int port, Keeper keeper) throws IOException {
    return open(InetAddress.getAllByName(host), port, keeper);
  }

  /**
   * Tries the addresses of a host one after the other. Each gets half of the time that is left, and
   * the last one all of it, so that one that hangs does not keep the agent from the others.
   */
  Socket open(InetAddress[] addresses, int port, Keeper keeper) throws IOException {
    IOException failure = new SocketTimeoutException();
    long end = System.nanoTime() + atMost.toNanos();
    for (int i = 0; i < addresses.length; i++) {
      InetAddress address = addresses[i];
      // The machine's hosts file can point localhost anywhere.
      if (!endpoint.isEncrypted() && !address.isLoopbackAddress()) {
        throw new Refusal("localhost does not point to this machine");
      }
      long left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
      long millis = i == addresses.length - 1 ? left : left / 2;
      if (millis <= 0) {
        break;
      }
      // NO_PROXY, because a plain socket asks the server's ProxySelector for a SOCKS proxy.
      Socket socket = new Socket(Proxy.NO_PROXY);
      keeper.keep(socket);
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

  private Socket throughProxy(Route.Tunnel tunnel, Keeper keeper) throws IOException {
    Socket socket = open(tunnel.host(), tunnel.port(), keeper);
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
    ResponseHead answer = ResponseHead.read(socket.getInputStream());
    if (!answer.isComplete()) {
      // The rest of it would be read as the start of TLS.
      throw new Refusal("the proxy's response is too long");
    }
    if (!answer.isSuccess()) {
      throw new Refusal("the proxy answered with status " + answer.status());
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
