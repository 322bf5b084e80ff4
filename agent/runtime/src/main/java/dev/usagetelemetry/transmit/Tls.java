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
import javax.net.ssl.SNIHostName;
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
 * Adds TLS to a connected socket with the agent's own SSL context, since the host application may
 * have made the JVM's default context, socket factory or hostname verifier trust anybody or present
 * its certificate. Each connection gets a new context, so no session is shared or stays in memory.
 */
class Tls {

  /**
   * Returns whether a host name has an underscore. The JDK considers such a name invalid, so it
   * neither sends it with SNI nor matches it with a certificate.
   */
  static boolean isUnderscored(String host) {
    return host.indexOf('_') >= 0;
  }

  /**
   * Starts TLS on a connected socket, and verifies the peer's certificate.
   *
   * @param sendsServerName whether to use SNI. Without SNI, a peer with several hosts shows the
   *     wrong certificate; with it, a peer written in Java refuses a name with an underscore
   */
  SSLSocket wrap(Socket connected, String named, int port, boolean sendsServerName, KeyManager keys)
      throws IOException {
    // Drop the final dot of a fully qualified name, which certificates and virtual hosts do not
    // have.
    String host = named.endsWith(".") ? named.substring(0, named.length() - 1) : named;
    // Conscrypt throws for a peer whose name has an underscore.
    String peer = isUnderscored(host) ? connected.getInetAddress().getHostAddress() : host;
    SSLSocket socket = (SSLSocket) factory(keys).createSocket(connected, peer, port, true);
    SSLParameters parameters = socket.getSSLParameters();
    // Have the JDK check that the certificate is for this host. It cannot for a name with an
    // underscore, which is checked after the handshake.
    parameters.setEndpointIdentificationAlgorithm(isUnderscored(host) ? null : "HTTPS");
    // By itself, the JDK sends no name that has an underscore or lacks a dot.
    if (sendsServerName && !isAddress(host)) {
      parameters.setServerNames(
          List.of(isUnderscored(host) ? new UnderscoredName(host) : new SNIHostName(host)));
    }
    try {
      socket.setSSLParameters(parameters);
    } catch (ClassCastException onlySniHostNames) {
      // Conscrypt refuses an UnderscoredName. The caller then tries again without SNI.
      throw new SSLException("the provider refuses the server's name", onlySniHostNames);
    }
    handshake(socket);
    if (isUnderscored(host)) {
      requireNamed(socket.getSession(), host);
    }
    return socket;
  }

  /** Returns whether a host is an IP address, which SNI does not allow (RFC 6066, section 3). */
  private static boolean isAddress(String host) {
    return host.indexOf(':') >= 0 || host.matches("[0-9.]+");
  }

  /**
   * Performs the TLS handshake. If another security provider, such as Bouncy Castle's for FIPS,
   * throws its own kind of I/O exception, that is wrapped in an {@link SSLException}.
   */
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

  /** A server name for SNI with an underscore, which {@code SNIHostName} refuses. */
  private static final class UnderscoredName extends SNIServerName {
    UnderscoredName(String host) {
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
    throw new SendingException(Failure.of(Failure.CertificateFault.OTHER_HOST));
  }

  /**
   * Returns whether this JVM has ECDH key agreement, which nearly all endpoints demand. Up to Java
   * 21, an image from jlink lacks it unless it has the module {@code jdk.crypto.ec}.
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
        // Retry without a key manager, since in FIPS mode the JDK accepts only its own. It still
        // presents no client certificate.
        context.init(null, trusted(), null);
      }
      return context.getSocketFactory();
    } catch (GeneralSecurityException noTls) {
      throw new SendingException(Kind.NO_TLS, noTls);
    }
  }

  /**
   * Returns the trust managers; null selects the JVM's default trust store. Tests override this.
   */
  TrustManager @Nullable [] trusted() throws GeneralSecurityException, IOException {
    return null;
  }
}
