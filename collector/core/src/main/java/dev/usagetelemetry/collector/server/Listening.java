package dev.usagetelemetry.collector.server;

import dev.usagetelemetry.collector.intake.Networks;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the collector's HTTP server.
 *
 * @param port the port, or 0 for any free port
 * @param maxPerMinute the number of requests with messages allowed for each sender's address, or 0
 *     for no limit
 * @param proxies the trusted proxies, whose forwarding headers give the sender's address
 * @param keyStore the file with the TLS certificate, or null for plain HTTP. Its password is in an
 *     environment variable
 */
public record Listening(
    String host,
    int port,
    int maxPerMinute,
    Networks proxies,
    @Nullable Path keyStore,
    Access access) {
  public boolean isLoopback() {
    try {
      return !host.isEmpty() && InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException failsToListen) {
      return false;
    }
  }
}
