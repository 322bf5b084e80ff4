package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.fleet.FleetSender;
import dev.usagetelemetry.collector.opensearch.Authorities;
import dev.usagetelemetry.collector.opensearch.Cluster;
import dev.usagetelemetry.collector.server.Secret;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

final class SearchOptions {

  static final String PREFIX = "opensearch:";

  private static final String PASSWORD = "COLLECTOR_OPENSEARCH_PASSWORD";

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description = "The OpenSearch user. Set the password in " + PASSWORD + ".")
  private @Nullable String user;

  @Option(
      names = "--ca",
      paramLabel = "FILE",
      description = "OpenSearch's CA certificates, in PEM format, if Java does not trust them.")
  private @Nullable Path authorities;

  /** Returns a client for the cluster that is given as {@code opensearch:https://HOST:PORT}. */
  Cluster cluster(String name) throws IOException, NoSuchAlgorithmException {
    var trusted = authorities == null ? SSLContext.getDefault() : Authorities.in(authorities);
    var url = url(name);
    return new Cluster(url, credentials(url), trusted);
  }

  /**
   * Parses {@code opensearch:URL}. Credentials are rejected, because the URL is visible in the log
   * and the process list.
   */
  static URI url(String name) {
    if (!name.matches("opensearch:https?://[^/@]+/?")) {
      throw new IllegalArgumentException("the OpenSearch URL must be opensearch:https://HOST:PORT");
    }
    return URI.create(name.substring(PREFIX.length()));
  }

  private @Nullable String credentials(URI url) throws IOException {
    if (user == null) {
      return null;
    }
    if (url.getScheme().equals("http") && !FleetSender.isThisMachine(url)) {
      throw new IllegalArgumentException("use https to send a password to another machine");
    }
    var password = System.getenv(PASSWORD);
    if (password == null) {
      throw new IllegalArgumentException("set the password of " + user + " in " + PASSWORD);
    }
    return user + ":" + Secret.withoutLineBreak(password);
  }
}
