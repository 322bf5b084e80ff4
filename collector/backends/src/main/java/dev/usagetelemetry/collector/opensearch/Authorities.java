package dev.usagetelemetry.collector.opensearch;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Loads the certificate authorities that the collector trusts for its connection to OpenSearch. */
public final class Authorities {

  private Authorities() {}

  /** Returns a TLS context that trusts only the CA certificates in a PEM file. */
  public static SSLContext in(Path file) throws IOException {
    try (var in = Files.newInputStream(file)) {
      var authorities = KeyStore.getInstance("PKCS12");
      authorities.load(null, null);
      for (var each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        authorities.setCertificateEntry("authority-" + authorities.size(), each);
      }
      var trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trusted.init(authorities);
      var context = SSLContext.getInstance("TLS");
      context.init(null, trusted.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException unusable) {
      throw new IOException(file + " contains no PEM certificates", unusable);
    }
  }
}
