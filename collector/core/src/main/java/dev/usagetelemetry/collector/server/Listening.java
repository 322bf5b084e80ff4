package dev.usagetelemetry.collector.server;

import dev.usagetelemetry.collector.intake.Networks;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where and how the collector receives messages.
 *
 * @param host the address to listen on
 * @param port 0 for any free one
 * @param mostInAMinute messages from one address, 0 for no limit
 * @param proxies whose headers tell the address of a sender
 * @param keyStore with the certificate for TLS, null for none; its password is in the environment
 */
public record Listening(
    String host,
    int port,
    int mostInAMinute,
    Networks proxies,
    @Nullable Path keyStore,
    Access access) {
  /** Whether only this machine can connect. */
  public boolean isLoopback() {
    try {
      return !host.isEmpty() && InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException failsToListen) {
      return false;
    }
  }
}
