package dev.usagetelemetry.collector.cli;

import dev.usagetelemetry.collector.intake.Networks;
import dev.usagetelemetry.collector.server.Access;
import dev.usagetelemetry.collector.server.Listening;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

final class ServerOptions {

  @Option(
      names = "--bind",
      paramLabel = "ADDR",
      defaultValue = "127.0.0.1",
      description =
          "The address to listen on. Without it, only this machine can connect. To keep others"
              + " out, set COLLECTOR_PAGE_PASSWORD for readers and COLLECTOR_SENDER_TOKEN for senders.")
  private String bind;

  @Option(
      names = "--trusted-proxies",
      split = ",",
      paramLabel = "NETWORK",
      defaultValue = "127.0.0.0/8,::1",
      description =
          "Proxies whose X-Forwarded-For or Forwarded tells who has sent a message, as addresses or"
              + " networks such as 10.0.0.0/8 (${DEFAULT-VALUE}).")
  private List<String> proxies;

  @Option(
      names = "--tls",
      paramLabel = "KEYSTORE",
      description =
          "A PKCS#12 file with the certificate. Set its password in COLLECTOR_KEYSTORE_PASSWORD.")
  private @Nullable Path keyStore;

  private @Nullable String randomPassword;

  /**
   * Returns the HTTP server's settings. It validates the page's password and the senders' tokens,
   * so call it before slow work or changes to files.
   *
   * @param isOwnFleet if true, the page always gets a password, because a request through a proxy
   *     on this machine can look exactly like a direct one
   */
  Listening listening(int port, int perAddress, boolean isOwnFleet) {
    var access = Access.of(System.getenv());
    var lacksPassword = isOwnFleet && access.password() == null;
    if (lacksPassword) {
      randomPassword = UUID.randomUUID().toString().replace("-", "");
      access = access.withPassword(randomPassword);
    }
    var listening = new Listening(bind, port, perAddress, Networks.of(proxies), keyStore, access);
    if (lacksPassword && !listening.isLoopback()) {
      throw new IllegalArgumentException(
          "with --own-fleet, a collector that other machines can reach needs " + Access.PASSWORD);
    }
    return listening;
  }

  /** Prints the random password, if there is one, and then the address and whom it serves. */
  void printAddress(int port, String audience) {
    if (randomPassword != null) {
      System.out.printf(
          "%s is not set, so the password until the next start is %s%n",
          Access.PASSWORD, randomPassword);
    }
    System.out.printf("Listening on %s, for %s%n", url(port), audience);
  }

  String url(int port) {
    var host = bind.contains(":") && !bind.startsWith("[") ? "[" + bind + "]" : bind;
    return "%s://%s:%d/".formatted(keyStore == null ? "http" : "https", host, port);
  }
}
