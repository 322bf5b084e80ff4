package dev.usagetelemetry.collector.server;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The certificate for TLS. A renewed one is used without a restart. */
final class Certificate {

  private static final Logger LOG = LoggerFactory.getLogger(Certificate.class);
  private static final long BETWEEN = Duration.ofSeconds(30).toMillis();

  private final Path file;
  private final String password;
  private volatile FileTime read;

  /** Looks at the file, but does not read it yet. */
  Certificate(Path file, String password) throws IOException {
    this.file = file;
    this.password = password;
    this.read = Files.getLastModifiedTime(file);
  }

  /**
   * Reads the file.
   *
   * @throws IOException if it is not a key store, or the password is wrong
   */
  ServerSSLOptions options() throws IOException {
    var meant = Secret.withoutLineBreak(password);
    try {
      return options(meant.toCharArray());
    } catch (IOException refused) {
      if (meant.equals(password)) {
        throw refused;
      }
      // The key store may have been made with the line break.
      return options(password.toCharArray());
    }
  }

  private ServerSSLOptions options(char[] secret) throws IOException {
    try {
      var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(KeyStore.getInstance(file.toFile(), secret), secret);
      return new ServerSSLOptions()
          .setKeyCertOptions(KeyCertOptions.wrap(keys))
          .setUseAlpn(true)
          .setApplicationLayerProtocols(List.of("h2", "http/1.1"));
    } catch (GeneralSecurityException unusable) {
      throw new IOException(file + ": " + unusable.getMessage(), unusable);
    }
  }

  /** Follows changes of the file for as long as the server runs. */
  void follow(Vertx engine, HttpServer server) {
    engine.setPeriodic(BETWEEN, now -> renew(server));
  }

  private void renew(HttpServer server) {
    try {
      var changed = Files.getLastModifiedTime(file);
      if (!changed.equals(read)) {
        server
            .updateSSLOptions(options(), true)
            .onSuccess(
                done -> {
                  read = changed;
                  LOG.info("The certificate was renewed");
                })
            .onFailure(failure -> LOG.warn("The new certificate cannot be used", failure));
      }
    } catch (IOException unusable) {
      LOG.warn("The new certificate cannot be used: {}", unusable.getMessage());
    }
  }
}
