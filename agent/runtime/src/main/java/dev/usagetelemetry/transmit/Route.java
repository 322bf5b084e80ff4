package dev.usagetelemetry.transmit;

import org.jspecify.annotations.Nullable;

/** How to get to an endpoint. */
sealed interface Route {

  /** Directly, without a proxy. */
  record Direct() implements Route {}

  /**
   * Through a tunnel of an HTTP proxy, so that the proxy sees the host and nothing else.
   *
   * @param credentials {@code user:password}, if the proxy's setting holds them
   */
  record Tunnel(String host, int port, @Nullable String credentials) implements Route {

    @Override
    public String toString() {
      return "a tunnel"; // The default would show the password.
    }
  }

  /** The proxy that is set cannot be used, and a direct connection would bypass it. */
  record Unusable() implements Route {}
}
