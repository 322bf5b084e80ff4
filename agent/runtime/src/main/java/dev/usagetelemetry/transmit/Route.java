package dev.usagetelemetry.transmit;

import org.jspecify.annotations.Nullable;

sealed interface Route {

  record Direct() implements Route {}

  /**
   * A connection through a tunnel of the HTTP proxy at this host and port. The proxy sees the
   * endpoint's address and nothing else.
   *
   * @param credentials {@code user:password}, if a setting has them for this proxy
   */
  record Tunnel(String host, int port, @Nullable String credentials) implements Route {

    /** Returns whether both tunnels name the same host and port. Looks up no name. */
    boolean hasAddressOf(Tunnel other) {
      return port == other.port && bareHost().equalsIgnoreCase(other.bareHost());
    }

    /**
     * Returns the host without brackets. A URL has an IPv6 address in brackets, and a system
     * property may have it without them.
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
