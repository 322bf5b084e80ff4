package dev.usagetelemetry.transmit;

import org.jspecify.annotations.Nullable;

sealed interface Route {

  record Direct() implements Route {}

  /**
   * A connection through a CONNECT tunnel of the HTTP proxy at this host and port. The proxy sees
   * the endpoint's address, but not the message.
   *
   * @param credentials {@code user:password} for the proxy, or null
   */
  record Tunnel(String host, int port, @Nullable String credentials) implements Route {

    /** Returns whether both tunnels name the same host and port. Looks up no name. */
    boolean hasAddressOf(Tunnel other) {
      return port == other.port && bareHost().equalsIgnoreCase(other.bareHost());
    }

    /**
     * Returns the host without the brackets of an IPv6 address, which a URL has and a system
     * property may lack.
     */
    private String bareHost() {
      return host.replace("[", "").replace("]", "");
    }

    @Override
    public String toString() {
      return "a tunnel"; // A record's default toString() would show the password.
    }
  }

  /**
   * No connection is made: the configured proxy cannot be used, and a direct connection would
   * bypass it.
   */
  record Unusable() implements Route {}
}
