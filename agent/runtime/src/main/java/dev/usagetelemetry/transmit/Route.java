package dev.usagetelemetry.transmit;

import org.jspecify.annotations.Nullable;

/** How to get to an endpoint. */
sealed interface Route {

  /** Directly, without a proxy. */
  record Direct() implements Route {}

  /**
   * Through a tunnel of an HTTP proxy, so that the proxy sees the host and nothing else.
   *
   * @param credentials {@code user:password}, if a setting has them for this proxy
   */
  record Tunnel(String host, int port, @Nullable String credentials) implements Route {

    /** Whether both tunnels name the same host and port. Looks up no name. */
    boolean hasAddressOf(Tunnel other) {
      return port == other.port && bareHost().equalsIgnoreCase(other.bareHost());
    }

    /** A URL has an IPv6 address in brackets, and a property may have it without them. */
    private String bareHost() {
      return host.replace("[", "").replace("]", "");
    }

    @Override
    public String toString() {
      return "a tunnel"; // The default would show the password.
    }
  }

  /** The proxy that is set cannot be used, and a direct connection would bypass it. */
  record Unusable() implements Route {}
}
