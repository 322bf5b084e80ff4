package dev.usagetelemetry.transmit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** TLS with the certificates in the test resources, each valid for 100 years and self-signed. */
final class TestTls {

  /** For localhost and 127.0.0.1. */
  static final String HERE = "localhost.p12";

  /** For elsewhere.example. */
  static final String ELSEWHERE = "elsewhere.p12";

  /** For telemetry_svc; made with openssl, since keytool refuses such a name. */
  static final String UNDERSCORE = "underscore.p12";

  private static final char[] PASSWORD = "changeit".toCharArray();

  private TestTls() {}

  /** A context that presents the certificate and trusts it. */
  static SSLContext context(String certificate) throws GeneralSecurityException, IOException {
    var keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store(certificate), PASSWORD);
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust(certificate), null);
    return context;
  }

  private static TrustManager[] trust(String certificate)
      throws GeneralSecurityException, IOException {
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted(certificate));
    return trust.getTrustManagers();
  }

  /** A trust store with a password, as vendors ship it. Without the password, it appears empty. */
  static Path trustStore(Path folder, String certificate)
      throws GeneralSecurityException, IOException {
    var file = folder.resolve("trusted.p12");
    try (var out = Files.newOutputStream(file)) {
      trusted(certificate).store(out, PASSWORD);
    }
    return file;
  }

  /** Needs a separate store, since a key entry is not trusted. */
  private static KeyStore trusted(String certificate) throws GeneralSecurityException, IOException {
    var own = store(certificate);
    var trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("it", own.getCertificate(own.aliases().nextElement()));
    return trusted;
  }

  private static KeyStore store(String certificate) throws GeneralSecurityException, IOException {
    var store = KeyStore.getInstance("PKCS12");
    try (var in = TestTls.class.getResourceAsStream(certificate)) {
      store.load(Objects.requireNonNull(in), PASSWORD);
    }
    return store;
  }

  /** The agent's TLS, trusting that certificate instead of the JVM's. */
  static Tls trusting(String certificate) {
    return new Tls() {
      @Override
      TrustManager[] trusted() throws GeneralSecurityException, IOException {
        return trust(certificate);
      }
    };
  }
}
