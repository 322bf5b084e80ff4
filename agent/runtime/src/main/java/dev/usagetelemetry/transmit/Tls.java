package dev.usagetelemetry.transmit;

import dev.usagetelemetry.transmit.Failure.Kind;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.Security;
import java.security.cert.CertificateParsingException;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.StandardConstants;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Adds TLS to a connected socket, with our own SSL context. The server can replace the JVM's
 * default context, socket factory and hostname verifier, and may have made them trust anybody or
 * present its own certificate. Sessions are not shared either. Each exchange creates a new context,
 * so nothing stays in memory between two messages.
 */
class Tls {

  /** Whether the JDK never tells an endpoint the name of this host. It calls such names invalid. */
  static boolean isUnderscored(String host) {
    return host.indexOf('_') >= 0;
  }

  /**
   * Encrypts a connection, and checks who is at the other end.
   *
   * @param sendsServerName also tells the endpoint the name of an underscored host. Without it, a
   *     server with several hosts shows the certificate of another one; with it, a server in Java
   *     refuses the connection
   */
  SSLSocket wrap(Socket connected, String named, int port, boolean sendsServerName, KeyManager keys)
      throws IOException {
    // A certificate and a virtual host have no final dot.
    String host = named.endsWith(".") ? named.substring(0, named.length() - 1) : named;
    SSLSocket socket = (SSLSocket) factory(keys).createSocket(connected, host, port, true);
    SSLParameters parameters = socket.getSSLParameters();
    // Without it a socket accepts a trusted certificate of any other host.
    parameters.setEndpointIdentificationAlgorithm(isUnderscored(host) ? null : "HTTPS");
    if (sendsServerName && isUnderscored(host)) {
      parameters.setServerNames(List.of(new HostName(host)));
    }
    socket.setSSLParameters(parameters);
    handshake(socket);
    if (isUnderscored(host)) {
      requireNamed(socket.getSession(), host);
    }
    return socket;
  }

  /** Other providers, such as Bouncy Castle's for FIPS, throw exceptions of their own. */
  private static void handshake(SSLSocket socket) throws IOException {
    try {
      socket.startHandshake();
    } catch (IOException failure) {
      var isOfTheJdk = failure.getClass().getModule() == IOException.class.getModule();
      throw isOfTheJdk || failure instanceof SSLException
          ? failure
          : new SSLException("handshake failed", failure);
    }
  }

  /** {@code SNIHostName} refuses an underscore. */
  private static final class HostName extends SNIServerName {
    HostName(String host) {
      super(StandardConstants.SNI_HOST_NAME, host.getBytes(StandardCharsets.US_ASCII));
    }
  }

  private static void requireNamed(SSLSession session, String host) throws IOException {
    try {
      if (CertificateNames.has(session, host)) {
        return;
      }
    } catch (CertificateParsingException damaged) {
      // A damaged certificate is valid for no host.
    }
    throw new SendingException(Kind.CERTIFICATE_NOT_TRUSTED);
  }

  /**
   * Whether this JVM can agree on a key as nearly all endpoints demand. Up to Java 21, an image
   * from jlink lacks that unless it has the module {@code jdk.crypto.ec}.
   */
  static boolean hasEllipticCurves() {
    return Security.getProviders("KeyAgreement.ECDH") != null;
  }

  private SSLSocketFactory factory(KeyManager keys) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      try {
        context.init(new KeyManager[] {keys}, trusted(), null);
      } catch (KeyManagementException inFipsMode) {
        // There, the JDK takes only key managers of its own. Without one, it presents nothing.
        context.init(null, trusted(), null);
      }
      return context.getSocketFactory();
    } catch (GeneralSecurityException noTls) {
      throw new SendingException(Kind.NO_TLS, noTls);
    }
  }

  /** Null stands for the JVM's trust store. */
  TrustManager @Nullable [] trusted() throws GeneralSecurityException, IOException {
    return null;
  }
}
