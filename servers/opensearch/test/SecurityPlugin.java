package dev.usagetelemetry.it.server;

import dev.usagetelemetry.it.artifact.Artifacts;
import dev.usagetelemetry.it.endpoint.Certificate;
import java.io.IOException;
import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** OpenSearch's security plug-in: TLS, users and their permissions. */
final class SecurityPlugin {

  /** The newest OpenSearch that the plug-in is published for. */
  static final String OPENSEARCH = "2.19.4";

  private final Path config;
  private final KeyStore keys;

  /**
   * Creates a certificate and copies the stock users.
   *
   * @param config the folder of opensearch.yml; the plug-in reads nothing outside of it
   */
  SecurityPlugin(Path config) throws IOException, GeneralSecurityException {
    this.config = config;
    var own = Files.createDirectories(config.resolve("opensearch-security"));
    try (var stock = Files.list(distribution().resolve("plugins/opensearch-security/config"))) {
      for (var file : stock.toList()) {
        Files.copy(file, own.resolve(file.getFileName()));
      }
    }
    keys = Certificate.export(Certificate.createIn(config));
  }

  /** An OpenSearch distribution with the plug-in. */
  static Path distribution() throws IOException {
    return Artifacts.distribution(
        "opensearch-secured-" + OPENSEARCH,
        List.of("org.opensearch.distribution.integ-test-zip", "opensearch", OPENSEARCH),
        List.of("org.opensearch.plugin", "opensearch-security", OPENSEARCH + ".0"),
        "opensearch-" + OPENSEARCH + "/plugins/opensearch-security");
  }

  /** Lines for opensearch.yml. */
  List<String> settings() {
    return List.of(
        "plugins.security.allow_default_init_securityindex: true",
        "plugins.security.restapi.roles_enabled: [all_access]",
        "plugins.security.ssl.http.enabled: true",
        "plugins.security.ssl.http.pemcert_filepath: authority.pem",
        "plugins.security.ssl.http.pemkey_filepath: key.pem",
        "plugins.security.ssl.transport.pemcert_filepath: authority.pem",
        "plugins.security.ssl.transport.pemkey_filepath: key.pem",
        "plugins.security.ssl.transport.pemtrustedcas_filepath: authority.pem");
  }

  /** The certificate that clients must trust: it is self-signed. */
  Path authority() {
    return config.resolve("authority.pem");
  }

  /** The stock configuration's user who may do everything. */
  HttpUser administrator(String url) throws GeneralSecurityException {
    return user(url, "admin", "admin");
  }

  /** A user who logs in with a password. */
  HttpUser user(String url, String name, String password) throws GeneralSecurityException {
    var trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trusted.init(keys);
    var tls = SSLContext.getInstance("TLS");
    tls.init(null, trusted.getTrustManagers(), null);
    var named =
        new Authenticator() {
          @Override
          protected PasswordAuthentication getPasswordAuthentication() {
            return new PasswordAuthentication(name, password.toCharArray());
          }
        };
    return new HttpUser(url, HttpClient.newBuilder().sslContext(tls).authenticator(named).build());
  }
}
