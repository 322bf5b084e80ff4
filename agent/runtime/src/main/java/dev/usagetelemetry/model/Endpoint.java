package dev.usagetelemetry.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The URL that messages are sent to: {@code https}, or {@code http} to a loopback host, so that no
 * message leaves the machine unencrypted.
 *
 * @param uri absolute, ASCII only, with a host and without user info or fragment
 */
public record Endpoint(URI uri) {

  /**
   * Validates the URI.
   *
   * @throws IllegalArgumentException if it is invalid; the message does not quote the URI, which
   *     may hold a secret
   */
  public Endpoint {
    // URI accepts half of a surrogate pair, but fails to encode it.
    if (!new String(uri.toString().getBytes(UTF_8), UTF_8).equals(uri.toString())) {
      throw new IllegalArgumentException("is not a URL");
    }
    uri = URI.create(uri.toASCIIString());
    String problem = problemWith(uri);
    if (problem != null) {
      throw new IllegalArgumentException(problem);
    }
  }

  /**
   * Parses an endpoint's URL.
   *
   * @throws IllegalArgumentException if it is no valid endpoint
   */
  public static Endpoint of(String text) {
    try {
      return new Endpoint(new URI(text));
    } catch (URISyntaxException notAUri) {
      // Do not attach the cause: its message repeats the URL, which may hold a secret.
      throw new IllegalArgumentException(
          text.contains("://")
              ? "is not a URL"
              : "is not a URL: it must begin with https://, or with http:// for this machine");
    }
  }

  /**
   * Returns the host. An IPv6 address loses its brackets, and the {@code %25} before its zone is
   * decoded.
   */
  public String host() {
    String host = hostInUrl();
    return host.startsWith("[")
        ? host.substring(1, host.length() - 1).replaceFirst("%25", "%")
        : host;
  }

  /**
   * Returns the value for HTTP's {@code Host} header: the host, and the port if the URL states one.
   * The zone of an IPv6 address is removed, since it means nothing to the peer.
   */
  public String authority() {
    return uri.getRawAuthority().replaceFirst("%[^]]*]", "]");
  }

  /** Returns the host, with the brackets of an IPv6 address. */
  public String hostInUrl() {
    return parts().host();
  }

  public int port() {
    if (parts().port() != -1) {
      return parts().port();
    }
    return isEncrypted() ? 443 : 80;
  }

  public boolean isEncrypted() {
    return uri.getScheme().equalsIgnoreCase("https");
  }

  /**
   * Returns whether the host is localhost, 127.x.x.x or [::1]. There is no DNS lookup, which would
   * cause traffic and whose answer could change.
   */
  public boolean isLoopback() {
    return isLoopback(hostInUrl());
  }

  /**
   * Returns whether both endpoints name the same resource, as {@code https://HOST} and {@code
   * https://host:443/} do.
   */
  public boolean leadsTo(Endpoint other) {
    return isEncrypted() == other.isEncrypted()
        && host().equalsIgnoreCase(other.host())
        && port() == other.port()
        && pathAndQuery().equals(other.pathAndQuery());
  }

  public String pathAndQuery() {
    String path = uri.getRawPath() == null || uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
    return uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery();
  }

  private HostAndPort parts() {
    return Objects.requireNonNull(HostAndPort.of(uri));
  }

  @Override
  public String toString() {
    return uri.toString();
  }

  private static @Nullable String problemWith(URI uri) {
    String scheme = uri.getScheme() == null ? "" : uri.getScheme().toLowerCase(Locale.ROOT);
    if (!scheme.equals("https") && !scheme.equals("http")) {
      return "is not an https URL";
    }
    HostAndPort parts = HostAndPort.of(uri);
    if (parts == null) {
      return "has no valid host";
    }
    if (parts.userInfo() != null) {
      return "must not contain a user name or password";
    }
    if (uri.getFragment() != null) {
      return "must not have a fragment";
    }
    if (parts.port() == 0 || parts.port() > 65535 || uri.getRawAuthority().endsWith(":")) {
      return "has no valid port";
    }
    if (scheme.equals("http") && !isLoopback(parts.host())) {
      return "must be https, since its host is not localhost, 127.x.x.x or [::1]";
    }
    return null;
  }

  /**
   * Matches loopback addresses exactly, since a prefix test would accept a name such as {@code
   * 127.evil.example}.
   */
  private static boolean isLoopback(String host) {
    return host.equalsIgnoreCase("localhost")
        || host.equals("[::1]")
        || host.matches("127(?:\\.(?:[01]?[0-9]{1,2}|2[0-4][0-9]|25[0-5])){3}");
  }
}
