package dev.usagetelemetry.it.fault;

import dev.usagetelemetry.it.endpoint.ScriptedEndpoint;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Adds TLS to an open connection. */
final class TlsLayer {

  private TlsLayer() {}

  /** Does the TLS handshake, then runs another behavior inside. */
  static ScriptedEndpoint.Behavior handshakeThen(
      Callable<SSLContext> identity, ScriptedEndpoint.Behavior within) {
    return with(identity, socket -> {}, within);
  }

  /** The same with other settings for the server's socket. */
  static ScriptedEndpoint.Behavior with(
      Callable<SSLContext> identity, Consumer<SSLSocket> set, ScriptedEndpoint.Behavior within) {
    return connection -> {
      try (var tls = over(connection, identity.call())) {
        set.accept(tls);
        tls.startHandshake();
        within.with(tls);
      }
    };
  }

  private static SSLSocket over(Socket connection, SSLContext context) throws IOException {
    var tls =
        (SSLSocket)
            context
                .getSocketFactory()
                .createSocket(connection, "client", connection.getPort(), true);
    tls.setUseClientMode(false);
    return tls;
  }

  /** Reads the first record, which begins every handshake. */
  static void readHello(Socket connection) throws IOException {
    var in = connection.getInputStream();
    var head = in.readNBytes(5);
    in.readNBytes(((head[3] & 0xff) << 8) | (head[4] & 0xff));
  }
}
