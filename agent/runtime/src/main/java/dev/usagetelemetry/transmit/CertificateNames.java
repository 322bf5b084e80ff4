package dev.usagetelemetry.transmit;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Locale;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Matches a certificate against a host name with an underscore, which the JDK rejects as invalid.
 * The JDK has already checked that the certificate is trusted.
 */
final class CertificateNames {

  private static final int DNS_NAME = 2;

  private CertificateNames() {}

  /**
   * Returns whether the peer's certificate lists the host among its subject alternative names.
   * {@code *.} matches exactly one label.
   */
  static boolean has(SSLSession session, String host)
      throws SSLPeerUnverifiedException, CertificateParsingException {
    if (!(session.getPeerCertificates()[0] instanceof X509Certificate certificate)) {
      return false;
    }
    var names = certificate.getSubjectAlternativeNames();
    if (names != null) {
      for (var name : names) {
        if (Integer.valueOf(DNS_NAME).equals(name.get(0))
            && covers(String.valueOf(name.get(1)), host)) {
          return true;
        }
      }
    }
    return false;
  }

  static boolean covers(String name, String host) {
    var pattern = name.toLowerCase(Locale.ROOT);
    var wanted = host.toLowerCase(Locale.ROOT);
    if (!pattern.startsWith("*.")) {
      return pattern.equals(wanted);
    }
    var dot = wanted.indexOf('.');
    var domain = pattern.substring(1);
    return dot > 0 && domain.indexOf('.', 1) > 0 && wanted.substring(dot).equals(domain);
  }
}
